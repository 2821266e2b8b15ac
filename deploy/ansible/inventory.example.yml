---
# ansible-playbook -i inventory.yml site.yml --ask-vault-pass
# roles/quorumvip/defaults/main.yml describes all variables.
quorumvip:
  hosts:
    a: {ansible_host: 192.0.2.11}
    b: {ansible_host: 192.0.2.12}
    c: {ansible_host: 192.0.2.13}
  vars:
    quorumvip_package: /path/to/quorumvip_0.6.0_amd64.deb
    # Put the output of this command here:
    #   head -c 32 /dev/urandom | base64 | ansible-vault encrypt_string --stdin-name quorumvip_secret
    quorumvip_secret: ""
    quorumvip_vips:
      web: {address: 192.0.2.5/24, priorities: {a: 150, b: 120}}
