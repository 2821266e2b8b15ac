---
# A pair never survives a failure, but its agents hand the vote over when they stop. So it is enough that all members answer.
# A member that has just restarted can take over a virtual IP only after its first health check results.
- name: Wait until the voters and the virtual IPs have settled
  ansible.builtin.command: quorumvip status -o json
  environment: "{{ __quorumvip_environment }}"
  register: __quorumvip_status
  until: __quorumvip_settled
  retries: "{{ quorumvip_retries }}"
  delay: 2
  changed_when: false
  ignore_errors: true
  no_log: true # The status contains the health checks.
  vars:
    __quorumvip_now: "{{ __quorumvip_status.stdout | default('{}', true) | from_json }}"
    __quorumvip_settled: >-
      {{ 'failureTolerance' in __quorumvip_now and not __quorumvip_now.failureTolerance.changing
         and (__quorumvip_now.failureTolerance.failures > 0 or __quorumvip_now.members | rejectattr('live') | list | length == 0)
         and __quorumvip_now.vips | rejectattr('state', 'in', ['HELD', 'UNASSIGNED']) | list | length == 0
         and __quorumvip_now.vips | map(attribute='obstacles', default=[]) | flatten
             | selectattr('reason', 'search', 'UNREPORTED|UNCHECKED') | list | length == 0 }}

- name: Refuse a restart that the cluster may not survive
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} was not restarted, because the cluster may not survive that:
      {{ (__quorumvip_status.stdout | default('{}', true) | from_json).verdict.headline | default(__quorumvip_status.stderr) }}.
      Run 'quorumvip status' there, or set quorumvip_force_restart.
  when: __quorumvip_status is failed
