---
__quorumvip_machines: "{{ groups[quorumvip_group] | default([]) }}"
__quorumvip_addresses: >-
  {%- set all = {} -%}
  {%- for host in __quorumvip_machines -%}
  {%-   set own = hostvars[host] -%}
  {%-   set _ = all.update({host: own.quorumvip_address if 'quorumvip_address' in own else own.ansible_host | default(host)}) -%}
  {%- endfor -%}
  {{ all }}
__quorumvip_names: >-
  {%- set all = {} -%}
  {%- for host in __quorumvip_machines -%}
  {%-   set _ = all.update({host: hostvars[host].quorumvip_node_name | default(host | lower) | string}) -%}
  {%- endfor -%}
  {{ all }}

# The machines whose data directory belongs to a cluster.
__quorumvip_members: >-
  {{ __quorumvip_data.results | selectattr('stat', 'defined') | selectattr('stat.exists') | map(attribute='item') | list }}
__quorumvip_is_member: "{{ inventory_hostname in __quorumvip_members }}"
__quorumvip_installed: "{{ __quorumvip_service.status.LoadState | default('not-found') != 'not-found' }}"
__quorumvip_serves: "{{ __quorumvip_is_member and __quorumvip_service.status.ActiveState | default('') in ['active', 'reloading'] }}"

# A member keeps the setting with which it found its cluster, so a changed inventory restarts no agent.
__quorumvip_bootstrap_keys: [initial-peers, join, await-founding]
__quorumvip_founders: "{{ __quorumvip_machines[:3] }}"
__quorumvip_founds: "{{ __quorumvip_members | length == 0 and inventory_hostname in __quorumvip_founders }}"
__quorumvip_contacts: "{{ (__quorumvip_members or __quorumvip_founders)[:7] | map('extract', __quorumvip_addresses) | list }}"
__quorumvip_bootstrap: >-
  {{ __quorumvip_old | dict2items | selectattr('key', 'in', __quorumvip_bootstrap_keys) | list | items2dict if __quorumvip_is_member
     else {'initial-peers' if __quorumvip_founds else 'join': __quorumvip_contacts} }}
__quorumvip_own_settings:
  node-name: "{{ __quorumvip_names[inventory_hostname] }}"
  bind-cluster: "{{ __quorumvip_addresses[inventory_hostname] }}"
  cluster-secret-file: /etc/quorumvip/cluster.secret
__quorumvip_old: "{{ __quorumvip_file.content | default('') | b64decode | from_yaml | default({}, true) }}"
__quorumvip_new: >-
  {{ {'data-dir': '/var/lib/quorumvip', 'iface': 'auto'} | combine(quorumvip_settings, __quorumvip_own_settings, __quorumvip_bootstrap) }}
__quorumvip_changed_keys: >-
  {{ __quorumvip_old | dict2items | symmetric_difference(__quorumvip_new | dict2items) | map(attribute='key') | unique | list }}
__quorumvip_reloadable_keys: [hooks, labels, log-level, allowed-check-commands]

# Exists from the change of a file until the agent has read it, so that an interrupted run is completed by the next one.
__quorumvip_marker: /run/quorumvip-ansible-pending
__quorumvip_package_copy: "/var/cache/quorumvip.{{ quorumvip_package | splitext | last | replace('.', '') }}"

# The agent that a task talks to is that of __quorumvip_target.
__quorumvip_target: "{{ inventory_hostname }}"
__quorumvip_http: >-
  {{ (hostvars[__quorumvip_target].quorumvip_settings | default(quorumvip_settings))['bind-http'] | default('127.0.0.1:9900')
     | regex_replace('^(0\.0\.0\.0|\[::\])?:', '127.0.0.1:') }}
__quorumvip_environment: "{{ {'QUORUMVIP_HTTP': __quorumvip_http} | combine(quorumvip_environment) }}"
