---
galaxy_info:
  author: quorum-vip
  namespace: quorumvip
  role_name: quorumvip
  description: Installs quorum-vip, forms its cluster, and applies the virtual IPs
  license: Apache-2.0
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
dependencies: []
