---
# Health checks may contain credentials, so only the names of the changed fields are shown.
- name: Apply the definitions
  ansible.builtin.command:
    cmd: >-
      quorumvip apply -f - -o json --timeout 30s {{ '--prune' if quorumvip_prune | bool else '' }}
      {{ '--force' if quorumvip_force_apply | bool else '' }} {{ '--dry-run' if ansible_check_mode else '' }}
    stdin: "{{ {'vips': quorumvip_vips} | to_json }}"
  environment: "{{ __quorumvip_environment }}"
  register: __quorumvip_applied
  check_mode: false
  changed_when: false
  failed_when: false
  no_log: true

- name: Report why the definitions were refused
  ansible.builtin.fail:
    msg: "{{ __quorumvip_applied.stderr | default(__quorumvip_applied.msg, true) }}"
  when: __quorumvip_applied.rc != 0

- name: Report the changes and warnings # noqa: no-handler
  ansible.builtin.debug:
    msg: >-
      {%- set lines = [] -%}
      {%- for vip in __quorumvip_report.vips if vip.result != 'unchanged' -%}
      {%-   set _ = lines.append(([vip.name, vip.result] + vip.fields | map(attribute='name') | list) | join(' ')) -%}
      {%- endfor -%}
      {{ lines + __quorumvip_report.warnings }}
  vars:
    __quorumvip_report: "{{ __quorumvip_applied.stdout | from_json }}"
  changed_when: __quorumvip_report.changed
  when: __quorumvip_report.changed or __quorumvip_report.warnings | length > 0
