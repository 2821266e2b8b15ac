---
# For machines that serve nothing, so they need not take turns.
- name: Configure the agent
  ansible.builtin.import_tasks: configure.yml

- name: Start the agent
  ansible.builtin.systemd:
    name: quorumvip
    enabled: true
    state: restarted
  when: __quorumvip_installed or not ansible_check_mode

- name: Record that the agent has read its configuration
  ansible.builtin.file:
    path: "{{ __quorumvip_marker }}"
    state: absent
