---
- name: Check the inventory
  ansible.builtin.assert:
    quiet: true
    that: inventory_hostname in __quorumvip_machines
    fail_msg: "{{ inventory_hostname }} must be in the group '{{ quorumvip_group }}', which quorumvip_group names"

- name: Check the variables
  ansible.builtin.assert:
    quiet: true
    that: __quorumvip_rules | rejectattr('holds') | list | length == 0
    fail_msg: "{{ __quorumvip_rules | rejectattr('holds') | map(attribute='rule') | list }}"
  vars:
    __quorumvip_reserved: "{{ __quorumvip_bootstrap_keys + ['node-name', 'bind-cluster', 'cluster-secret-file'] }}"
    __quorumvip_rules:
      - rule: "quorumvip_secret needs at least 16 characters. Generate it with: head -c 32 /dev/urandom | base64"
        holds: "{{ quorumvip_secret | string | trim | length >= 16 }}"
      - rule: quorumvip_package must be a .deb or .rpm file
        holds: "{{ quorumvip_package is search('^$|[.](deb|rpm)$') }}"
      - rule: quorumvip_settings must not contain {{ __quorumvip_reserved | join(', ') }}, which the role sets
        holds: "{{ quorumvip_settings | list | intersect(__quorumvip_reserved) | length == 0 }}"
      - rule: set quorumvip_address and quorumvip_node_name in the inventory, because the other machines read them
        holds: >-
          {{ quorumvip_address | default(__quorumvip_addresses[inventory_hostname]) == __quorumvip_addresses[inventory_hostname]
             and quorumvip_node_name | default(__quorumvip_names[inventory_hostname]) | string == __quorumvip_names[inventory_hostname] }}
      - rule: each machine needs its own quorumvip_node_name
        holds: "{{ __quorumvip_names.values() | unique | list | length == __quorumvip_machines | length }}"
      - rule: each machine needs its own quorumvip_address
        holds: "{{ __quorumvip_addresses.values() | unique | list | length == __quorumvip_machines | length }}"
      - rule: quorumvip_removed must be a list, without the machines of the group '{{ quorumvip_group }}'
        holds: "{{ quorumvip_removed is not string and __quorumvip_names.values() | list | intersect(quorumvip_removed) | length == 0 }}"

# This includes the machines outside --limit and the batch, because any of them may be a member.
- name: Find the machines that belong to a cluster
  ansible.builtin.stat:
    path: "{{ (hostvars[item].quorumvip_settings | default(quorumvip_settings))['data-dir'] | default('/var/lib/quorumvip') }}/membership"
    get_checksum: false
    get_mime: false
    get_attributes: false
  loop: "{{ __quorumvip_machines }}"
  delegate_to: "{{ item }}"
  ignore_unreachable: true
  run_once: true # noqa: run-once[task]
  register: __quorumvip_data

- name: Refuse to found a cluster without all of its machines
  ansible.builtin.assert:
    quiet: true
    that: __quorumvip_absent | length == 0
    fail_msg: >-
      No machine that answers belongs to a cluster, but {{ __quorumvip_absent | join(', ') }} might.
      To found a cluster, run the role on all machines of the group at once, without --limit or serial.
  vars:
    __quorumvip_absent: >-
      {{ __quorumvip_machines | difference(ansible_play_batch)
         | union(__quorumvip_data.results | rejectattr('stat', 'defined') | map(attribute='item') | list) }}
  when: __quorumvip_members | length == 0

- name: Read the state of the service
  ansible.builtin.systemd:
    name: quorumvip
  register: __quorumvip_service

- name: Refuse a machine without a package
  ansible.builtin.fail:
    msg: quorum-vip is not installed here. Set quorumvip_package to its .deb or .rpm file.
  when: not __quorumvip_installed and quorumvip_package | length == 0

# The arguments of hooks and checks may be credentials.
- name: Read the configuration
  ansible.builtin.slurp:
    src: /etc/quorumvip/quorumvip.yaml
  register: __quorumvip_file
  no_log: true
  when: __quorumvip_is_member

- name: Look for an interrupted update
  ansible.builtin.stat:
    path: "{{ __quorumvip_marker }}"
  register: __quorumvip_pending
