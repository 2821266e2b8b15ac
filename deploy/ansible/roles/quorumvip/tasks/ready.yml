---
- name: Wait until the agent is ready
  ansible.builtin.uri:
    url: "{{ 'https' if 'tls-cert-file' in quorumvip_settings else 'http' }}://{{ __quorumvip_http }}/readyz"
    use_proxy: false
    validate_certs: false # An agent's certificate does not name its address, and the request has no secret.
  register: __quorumvip_ready
  until: __quorumvip_ready.status == 200
  retries: "{{ quorumvip_retries }}"
  delay: 2
