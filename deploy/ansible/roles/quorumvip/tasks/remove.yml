---
# Removes __quorumvip_leaving, a selection of __quorumvip_listed, through the agent of __quorumvip_target.
- name: List the members
  ansible.builtin.command: quorumvip members list -o json
  environment: "{{ __quorumvip_environment }}"
  delegate_to: "{{ __quorumvip_target }}"
  register: __quorumvip_listed
  until: __quorumvip_listed.rc == 0 and (__quorumvip_listed.stdout | from_json).members | selectattr('live', 'none') | list | length == 0
  retries: "{{ quorumvip_retries }}"
  delay: 2
  check_mode: false
  changed_when: false

- name: Remove a member
  ansible.builtin.command: quorumvip members remove {{ item.id }} --yes --wait
  environment: "{{ __quorumvip_environment }}"
  delegate_to: "{{ __quorumvip_target }}"
  loop: "{{ __quorumvip_leaving }}"
  loop_control:
    label: "{{ item.name }}"
  throttle: 1
  changed_when: true
  when: not ansible_check_mode

- name: Name the members that would be removed
  ansible.builtin.debug:
    msg: "{{ __quorumvip_leaving | map(attribute='name') | list }}"
  changed_when: true
  when: ansible_check_mode and __quorumvip_leaving | length > 0
