---
- name: Wait until the cluster can spare this machine
  ansible.builtin.include_tasks: settled.yml
  when: (__quorumvip_upgrade or __quorumvip_restart) and not quorumvip_force_restart | bool and not ansible_check_mode

- name: Upgrade the package
  ansible.builtin.include_tasks: package.yml
  when: __quorumvip_upgrade
  vars:
    __quorumvip_dry: false

- name: Change the configuration
  when: __quorumvip_restart or __quorumvip_pending.stat.exists or __quorumvip_changed_keys | length > 0
  block:
    - name: Configure the agent
      ansible.builtin.import_tasks: configure.yml

    - name: Restart or reload the agent
      ansible.builtin.systemd:
        name: quorumvip
        state: "{{ 'restarted' if __quorumvip_restart else 'reloaded' }}"

    - name: Record that the agent has read its configuration
      ansible.builtin.file:
        path: "{{ __quorumvip_marker }}"
        state: absent

- name: Wait until the agent is back
  ansible.builtin.include_tasks: ready.yml
  when: (__quorumvip_upgrade or __quorumvip_restart) and not ansible_check_mode
