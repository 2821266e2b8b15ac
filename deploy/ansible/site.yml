---
- name: Set up a quorum-vip cluster
  hosts: quorumvip
  become: true
  gather_facts: false
  strategy: linear # The role relies on it to restart one machine at a time.
  roles:
    - quorumvip
