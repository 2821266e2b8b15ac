---
# A failure on one machine ends the run on all, so that it cannot spread through the cluster.
- name: Set up the cluster
  any_errors_fatal: true
  block:
    - name: Inspect the machines
      ansible.builtin.import_tasks: inspect.yml

    - name: Install the package where no member runs
      ansible.builtin.include_tasks: package.yml
      when: quorumvip_package | length > 0 and not __quorumvip_serves
      vars:
        __quorumvip_dry: false

    # Running agents notice a new secret by themselves.
    - name: Write the cluster secret
      ansible.builtin.copy:
        content: "{{ quorumvip_secret }}\n"
        dest: /etc/quorumvip/cluster.secret
        owner: quorumvip
        group: quorumvip
        mode: "0600"
      diff: false
      no_log: true
      when: __quorumvip_installed or not ansible_check_mode

    - name: Start the members that are stopped
      ansible.builtin.include_tasks: start.yml
      when: __quorumvip_is_member and not __quorumvip_serves

    # A member's name must be free before its replacement can join.
    - name: Remove the members that new machines replace
      ansible.builtin.include_tasks: remove.yml
      when: __quorumvip_members | length > 0 and not __quorumvip_is_member
      vars:
        __quorumvip_target: "{{ __quorumvip_members[0] }}"
        __quorumvip_leaving: >-
          {{ (__quorumvip_listed.stdout | default('{}') | from_json).members | default([])
             | selectattr('name', '==', __quorumvip_names[inventory_hostname]) | selectattr('live', 'false')
             | rejectattr('address', 'match', '\[?' ~ (__quorumvip_addresses[inventory_hostname] | regex_escape) ~ '\]?(:|$)') | list }}

    - name: Found or join the cluster
      ansible.builtin.include_tasks: start.yml
      when: not __quorumvip_is_member

    - name: Wait for the agents that were started
      ansible.builtin.include_tasks: ready.yml
      when: not __quorumvip_serves and not ansible_check_mode

    - name: Remove the members of quorumvip_removed
      ansible.builtin.include_tasks: remove.yml
      when:
        - quorumvip_removed | length > 0 and inventory_hostname == ansible_play_batch[0]
        - __quorumvip_serves or not ansible_check_mode
      vars:
        __quorumvip_leaving: >-
          {{ (__quorumvip_listed.stdout | default('{}') | from_json).members | default([])
             | selectattr('name', 'in', quorumvip_removed) | list }}

    - name: Compare the package of the running members
      ansible.builtin.include_tasks: package.yml
      when: quorumvip_package | length > 0 and __quorumvip_serves
      vars:
        __quorumvip_dry: true

    - name: Decide which running members need a restart
      ansible.builtin.set_fact:
        __quorumvip_upgrade: "{{ __quorumvip_serves and quorumvip_package | length > 0 and __quorumvip_outdated }}"
        __quorumvip_restart: >-
          {{ __quorumvip_pending.stat.size | default(0) > 0 or __quorumvip_changed_keys | difference(__quorumvip_reloadable_keys) | length > 0 }}

    # Ansible runs the included files in this order, and the other machines wait meanwhile.
    - name: Update the running members, one at a time
      ansible.builtin.include_tasks: update.yml
      loop: "{{ ansible_play_batch }}"
      loop_control:
        loop_var: __quorumvip_turn
      when:
        - inventory_hostname == __quorumvip_turn and __quorumvip_serves
        - __quorumvip_upgrade or __quorumvip_restart or __quorumvip_pending.stat.exists or __quorumvip_changed_keys | length > 0

    - name: Start the agent at boot
      ansible.builtin.systemd:
        name: quorumvip
        enabled: true
      when: __quorumvip_serves and __quorumvip_service.status.UnitFileState != 'enabled'

    - name: Apply the virtual IPs
      ansible.builtin.include_tasks: vips.yml
      when:
        - quorumvip_vips | length > 0 and inventory_hostname == ansible_play_batch[0]
        - __quorumvip_serves or not ansible_check_mode
