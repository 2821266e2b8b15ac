---
- name: Write the configuration # noqa: jinja[invalid]
  ansible.builtin.copy:
    content: "# Managed by Ansible.\n{{ __quorumvip_new | to_nice_yaml(indent=2, width=1000) }}"
    dest: /etc/quorumvip/quorumvip.yaml
    owner: root
    group: quorumvip
    mode: "0640"
    # The marker stays empty while a reload is enough.
    validate: >-
      sh -c 'quorumvip start --validate --config %s
      && printf "{{ "restart" if __quorumvip_restart | default(true) else "" }}" >> {{ __quorumvip_marker }}'
  diff: false
  when: __quorumvip_installed or not ansible_check_mode
