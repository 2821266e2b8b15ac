---
# With __quorumvip_dry, this only sets __quorumvip_outdated, because an upgrade restarts a running agent.
- name: Copy the package
  ansible.builtin.copy:
    src: "{{ quorumvip_package }}"
    dest: "{{ __quorumvip_package_copy }}"
    mode: "0644"
  diff: false
  register: __quorumvip_copied

- name: "{{ 'Compare' if __quorumvip_dry else 'Install' }} the .deb file" # noqa: name[template]
  ansible.builtin.apt:
    deb: "{{ __quorumvip_package_copy }}"
    allow_downgrade: true
  check_mode: "{{ ansible_check_mode or __quorumvip_dry }}"
  register: __quorumvip_deb
  when: quorumvip_package.endswith('.deb') and not (ansible_check_mode and __quorumvip_copied is changed)

- name: "{{ 'Compare' if __quorumvip_dry else 'Install' }} the .rpm file" # noqa: name[template]
  ansible.builtin.dnf:
    name: "{{ __quorumvip_package_copy }}"
    allow_downgrade: true
    disable_gpg_check: true # The file is not signed.
  check_mode: "{{ ansible_check_mode or __quorumvip_dry }}"
  register: __quorumvip_rpm
  when: quorumvip_package.endswith('.rpm') and not (ansible_check_mode and __quorumvip_copied is changed)

- name: Note whether another version was found
  ansible.builtin.set_fact:
    __quorumvip_outdated: >-
      {{ __quorumvip_deb.changed or __quorumvip_rpm.changed or (ansible_check_mode and __quorumvip_copied.changed) }}
