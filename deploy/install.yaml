# Generated from charts/quorum-vip with its default values by InstallManifestTest. Change the chart instead.
apiVersion: v1
kind: Namespace
metadata:
  name: quorum-vip
  labels:
    app.kubernetes.io/name: quorum-vip
    pod-security.kubernetes.io/enforce: privileged
---
# Source: quorum-vip/templates/agent-rbac.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: quorum-vip-agent
  namespace: quorum-vip
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: agent
    app.kubernetes.io/version: "0.6.0"
automountServiceAccountToken: false
---
# Source: quorum-vip/templates/operator-rbac.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: quorum-vip-operator
  namespace: quorum-vip
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.6.0"
  annotations:
    helm.sh/resource-policy: keep
automountServiceAccountToken: false
---
# Source: quorum-vip/templates/crds.yaml
# Generated from the Java types in crds/ (docs/adr/0019-the-virtualip-resource.md). Change those instead.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  labels:
    app.kubernetes.io/name: "quorum-vip"
  name: "virtualippools.quorumvip.io"
spec:
  group: "quorumvip.io"
  names:
    kind: "VirtualIPPool"
    categories:
    - "quorumvip"
    plural: "virtualippools"
    shortNames:
    - "vippool"
    singular: "virtualippool"
  scope: "Cluster"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.addressSummary"
      name: "ADDRESSES"
      type: "string"
    - jsonPath: ".spec.autoAssign"
      name: "AUTO-ASSIGN"
      type: "boolean"
    - jsonPath: ".status.assigned"
      name: "ASSIGNED"
      type: "integer"
    - jsonPath: ".status.availableIPv4"
      name: "FREE-IPV4"
      type: "integer"
    - jsonPath: ".status.availableIPv6"
      name: "FREE-IPV6"
      type: "integer"
    - jsonPath: ".metadata.creationTimestamp"
      name: "AGE"
      type: "date"
    - jsonPath: ".status.conditions[?(@.type=='Accepted')].status"
      name: "ACCEPTED"
      priority: 1
      type: "string"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "A pool of addresses for Services of type LoadBalancer whose\
          \ loadBalancerClass is quorumvip.io/vip."
        properties:
          spec:
            description: "The desired state of the pool."
            properties:
              addresses:
                description: "The addresses of the pool. Each entry is a CIDR, such\
                  \ as 192.0.2.96/28 or 2001:db8:0:1::/64, or a range, such as 192.0.2.100-192.0.2.120.\
                  \ The first and last addresses of a CIDR are assigned only to a\
                  \ Service that already shows or requests them. Every address of\
                  \ a range can be assigned."
                items:
                  maxLength: 79
                  type: "string"
                maxItems: 64
                minItems: 1
                type: "array"
                x-kubernetes-list-type: "atomic"
                x-kubernetes-validations:
                - message: "each entry must be a CIDR, such as 192.0.2.96/28, or a\
                    \ range, such as 192.0.2.100-192.0.2.120"
                  messageExpression: "\"'\" + self.filter(a, !(isCIDR(a) || (a.split('-').size()\
                    \ == 2 && isIP(a.split('-')[0]) && isIP(a.split('-')[1]) && ip(a.split('-')[0]).family()\
                    \ == ip(a.split('-')[1]).family())))[0] + \"' is neither a CIDR,\
                    \ such as 192.0.2.96/28, nor a range, such as 192.0.2.100-192.0.2.120;\
                    \ a single address is written 192.0.2.5/32\""
                  rule: "self.all(a, (isCIDR(a) || (a.split('-').size() == 2 && isIP(a.split('-')[0])\
                    \ && isIP(a.split('-')[1]) && ip(a.split('-')[0]).family() ==\
                    \ ip(a.split('-')[1]).family())))"
                - message: "each CIDR must be a network, without host bits"
                  messageExpression: "\"'\" + self.filter(a, (isCIDR(a) && !(cidr(a).masked().ip()\
                    \ == cidr(a).ip())))[0] + \"' is an address and not a network:\
                    \ clear the host bits, or use a range\""
                  rule: "!self.exists(a, (isCIDR(a) && !(cidr(a).masked().ip() ==\
                    \ cidr(a).ip())))"
                - message: "each range must start with its lowest address"
                  messageExpression: "\"'\" + self.filter(a, ((a.split('-').size()\
                    \ == 2 && isIP(a.split('-')[0]) && isIP(a.split('-')[1]) && ip(a.split('-')[0]).family()\
                    \ == ip(a.split('-')[1]).family()) && ip(a.split('-')[0]).family()\
                    \ == 4 && (int(a.split('-')[0].split('.')[0]) * 16777216 + int(a.split('-')[0].split('.')[1])\
                    \ * 65536 + int(a.split('-')[0].split('.')[2]) * 256 + int(a.split('-')[0].split('.')[3]))\
                    \ > (int(a.split('-')[1].split('.')[0]) * 16777216 + int(a.split('-')[1].split('.')[1])\
                    \ * 65536 + int(a.split('-')[1].split('.')[2]) * 256 + int(a.split('-')[1].split('.')[3]))))[0]\
                    \ + \"' begins after its end\""
                  rule: "!self.exists(a, ((a.split('-').size() == 2 && isIP(a.split('-')[0])\
                    \ && isIP(a.split('-')[1]) && ip(a.split('-')[0]).family() ==\
                    \ ip(a.split('-')[1]).family()) && ip(a.split('-')[0]).family()\
                    \ == 4 && (int(a.split('-')[0].split('.')[0]) * 16777216 + int(a.split('-')[0].split('.')[1])\
                    \ * 65536 + int(a.split('-')[0].split('.')[2]) * 256 + int(a.split('-')[0].split('.')[3]))\
                    \ > (int(a.split('-')[1].split('.')[0]) * 16777216 + int(a.split('-')[1].split('.')[1])\
                    \ * 65536 + int(a.split('-')[1].split('.')[2]) * 256 + int(a.split('-')[1].split('.')[3]))))"
                - message: "each entry must contain only valid host addresses"
                  messageExpression: "\"'\" + self.filter(a, ((isCIDR(a) && ['0.0.0.0/8',\
                    \ '127.0.0.0/8', '169.254.0.0/16', '224.0.0.0/3', '::/96', 'ff00::/8'].exists(r,\
                    \ cidr(r).containsCIDR(a) || cidr(a).containsCIDR(r))) || ((a.split('-').size()\
                    \ == 2 && isIP(a.split('-')[0]) && isIP(a.split('-')[1]) && ip(a.split('-')[0]).family()\
                    \ == ip(a.split('-')[1]).family()) && ['0.0.0.0/8', '127.0.0.0/8',\
                    \ '169.254.0.0/16', '224.0.0.0/3', '::/96', 'ff00::/8'].exists(r,\
                    \ cidr(r).containsIP(a.split('-')[0]) || cidr(r).containsIP(a.split('-')[1])))))[0]\
                    \ + \"' contains invalid host addresses (unspecified, loopback,\
                    \ multicast, reserved or IPv4 link-local)\""
                  rule: "!self.exists(a, ((isCIDR(a) && ['0.0.0.0/8', '127.0.0.0/8',\
                    \ '169.254.0.0/16', '224.0.0.0/3', '::/96', 'ff00::/8'].exists(r,\
                    \ cidr(r).containsCIDR(a) || cidr(a).containsCIDR(r))) || ((a.split('-').size()\
                    \ == 2 && isIP(a.split('-')[0]) && isIP(a.split('-')[1]) && ip(a.split('-')[0]).family()\
                    \ == ip(a.split('-')[1]).family()) && ['0.0.0.0/8', '127.0.0.0/8',\
                    \ '169.254.0.0/16', '224.0.0.0/3', '::/96', 'ff00::/8'].exists(r,\
                    \ cidr(r).containsIP(a.split('-')[0]) || cidr(r).containsIP(a.split('-')[1])))))"
              autoAssign:
                default: true
                description: "Whether the pool assigns addresses automatically. If\
                  \ false, a Service must request the pool or one of its addresses\
                  \ with an annotation."
                type: "boolean"
              confineNamespaces:
                default: false
                description: "If true, the namespaces that this pool selects may use\
                  \ only pools that select them by name or by label. They get no address\
                  \ from a pool for all namespaces, even if this pool is full."
                type: "boolean"
              namespaceSelector:
                additionalProperties:
                  maxLength: 63
                  type: "string"
                description: "Services in namespaces with all of these labels may\
                  \ use the pool, in addition to those in serviceNamespaces."
                maxProperties: 16
                type: "object"
                x-kubernetes-validations:
                - message: "each key must be a label key, such as zone or example.com/zone;\
                    \ use letters, digits, '-', '_' and '.', and start and end with\
                    \ a letter or digit"
                  rule: "self.all(k, !format.qualifiedName().validate(k).hasValue())"
                - message: "each value must be a label value of up to 63 letters,\
                    \ digits, '-', '_' and '.', and must start and end with a letter\
                    \ or digit"
                  rule: "self.all(k, !format.labelValue().validate(self[k]).hasValue())"
              priority:
                default: 0
                description: "Pools with a higher priority assign addresses first.\
                  \ Among equals, restricted pools come first."
                maximum: 1000000.0
                minimum: -1000000.0
                type: "integer"
              serviceNamespaces:
                description: "The namespaces whose Services may use the pool. Default:\
                  \ all namespaces, unless namespaceSelector is set."
                items:
                  maxLength: 63
                  type: "string"
                maxItems: 64
                type: "array"
                x-kubernetes-list-type: "atomic"
                x-kubernetes-validations:
                - message: "each entry must be a namespace name, made of lower-case\
                    \ letters, digits and '-'"
                  rule: "self.all(n, !format.dns1123Label().validate(n).hasValue())"
              serviceSelector:
                additionalProperties:
                  maxLength: 63
                  type: "string"
                description: "The labels that a Service must have to use the pool.\
                  \ By default, no labels are required."
                maxProperties: 16
                type: "object"
                x-kubernetes-validations:
                - message: "each key must be a label key, such as zone or example.com/zone;\
                    \ use letters, digits, '-', '_' and '.', and start and end with\
                    \ a letter or digit"
                  rule: "self.all(k, !format.qualifiedName().validate(k).hasValue())"
                - message: "each value must be a label value of up to 63 letters,\
                    \ digits, '-', '_' and '.', and must start and end with a letter\
                    \ or digit"
                  rule: "self.all(k, !format.labelValue().validate(self[k]).hasValue())"
              shareAcrossNamespaces:
                default: false
                description: "If true, Services in different namespaces can share\
                  \ an address of this pool. They must request the same address, and\
                  \ have the same value in the annotation quorumvip.io/allow-shared-ip."
                type: "boolean"
              template:
                default:
                  interfaceBySubnet: false
                  preemption:
                    policy: "Never"
                  ifNoneHealthy: "Release"
                  announcement:
                    count: 5
                    interval: "100ms"
                    refresh: "10s"
                  conflictPolicy: "Refuse"
                  onQuorumLoss: "Release"
                  lockDelay: "1s"
                description: "Settings for the VirtualIPs that are created from this\
                  \ pool. The fields have the same meaning as in the spec of a VirtualIP."
                properties:
                  advertise:
                    description: "How the holder advertises the virtual IP. Layer2\
                      \ uses ARP and IPv6 neighbor discovery. Route adds a kernel\
                      \ route for a routing daemon to announce. Provider runs a program\
                      \ that calls a cloud API. Default: Layer2."
                    enum:
                    - "Layer2"
                    - "Provider"
                    - "Route"
                    type: "string"
                  announcement:
                    default:
                      count: 5
                      interval: "100ms"
                      refresh: "10s"
                    description: "How often the holder announces the virtual IP with\
                      \ gratuitous ARP or IPv6 neighbor advertisements."
                    properties:
                      count:
                        default: 5
                        description: "The number of announcements that the new holder\
                          \ sends right after a move, from 1 to 20."
                        maximum: 20.0
                        minimum: 1.0
                        type: "integer"
                      interval:
                        default: "100ms"
                        description: "The time between the announcements that follow\
                          \ a move, from 10ms to 10s."
                        maxLength: 16
                        type: "string"
                        x-kubernetes-validations:
                        - message: "must be a duration from 10ms to 10s, such as 500ms,\
                            \ 2s or 1m"
                          rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                            \ && duration(self) >= duration('10ms') && duration(self)\
                            \ <= duration('10s')"
                      refresh:
                        default: "10s"
                        description: "The time between the periodic announcements\
                          \ that refresh the neighbors' caches, from 1s to 1h."
                        maxLength: 16
                        type: "string"
                        x-kubernetes-validations:
                        - message: "must be a duration from 1s to 1h, such as 500ms,\
                            \ 2s or 1m"
                          rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                            \ && duration(self) >= duration('1s') && duration(self)\
                            \ <= duration('1h')"
                    type: "object"
                  antiAffinity:
                    description: "The name of a group. Virtual IPs of the same group\
                      \ are kept on different nodes, as far as the eligible nodes\
                      \ allow. This takes precedence over preferredNodes."
                    maxLength: 63
                    type: "string"
                    x-kubernetes-validations:
                    - message: "must be 1 to 63 lower-case letters, digits and hyphens,\
                        \ and must not start or end with a hyphen"
                      rule: "!format.dns1123Label().validate(self).hasValue()"
                  conflictPolicy:
                    default: "Refuse"
                    description: "What happens when another machine already uses one\
                      \ of the addresses. Refuse: the node does not bind the address.\
                      \ Report: the node binds the address and reports the conflict."
                    enum:
                    - "Refuse"
                    - "Report"
                    type: "string"
                  connections:
                    description: "What happens to open TCP connections when the virtual\
                      \ IP moves. Reset: the connections are reset at both ends. Keep:\
                      \ the connections are left to time out. Default: Reset."
                    enum:
                    - "Keep"
                    - "Reset"
                    type: "string"
                  failover:
                    description: "The failover timing that the virtual IP requires.\
                      \ This field does not change the timing of the agents. If the\
                      \ agents use a different timing, the VirtualIP is not accepted.\
                      \ By default, any timing is accepted."
                    properties:
                      leaseDuration:
                        description: "The duration of a lease, from 100ms to 30s.\
                          \ Requires renewInterval."
                        maxLength: 16
                        type: "string"
                        x-kubernetes-validations:
                        - message: "must be a duration from 100ms to 30s, such as\
                            \ 500ms, 2s or 1m"
                          rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                            \ && duration(self) >= duration('100ms') && duration(self)\
                            \ <= duration('30s')"
                      profile:
                        description: "A predefined timing. Fast is a 200ms lease that\
                          \ is renewed every 40ms. Balanced is a 500ms lease that\
                          \ is renewed every 100ms. Conservative is a 2s lease that\
                          \ is renewed every 400ms. Cannot be used together with leaseDuration\
                          \ and renewInterval."
                        enum:
                        - "Balanced"
                        - "Conservative"
                        - "Fast"
                        type: "string"
                      renewInterval:
                        description: "The time between lease renewals, from 10ms to\
                          \ a fifth of leaseDuration."
                        maxLength: 16
                        type: "string"
                        x-kubernetes-validations:
                        - message: "must be a duration from 10ms to 6s, such as 500ms,\
                            \ 2s or 1m"
                          rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                            \ && duration(self) >= duration('10ms') && duration(self)\
                            \ <= duration('6s')"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "set either profile, or both leaseDuration and renewInterval"
                      rule: "has(self.profile) != (has(self.leaseDuration) || has(self.renewInterval))"
                    - message: "leaseDuration and renewInterval must be set together"
                      reason: "FieldValueRequired"
                      rule: "has(self.leaseDuration) == has(self.renewInterval)"
                    - fieldPath: ".renewInterval"
                      message: "must be at most a fifth of leaseDuration, so that\
                        \ the lease survives a few lost renewals"
                      rule: "!has(self.leaseDuration) || !has(self.renewInterval)\
                        \ || !self.leaseDuration.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                        \ || !self.renewInterval.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                        \ || duration(self.renewInterval) + duration(self.renewInterval)\
                        \ + duration(self.renewInterval) + duration(self.renewInterval)\
                        \ + duration(self.renewInterval) <= duration(self.leaseDuration)"
                  gateway:
                    description: "The router for replies to clients outside the virtual\
                      \ IP's subnet, such as 192.0.2.1. Set this field if the node's\
                      \ default route uses a different router. For both address families,\
                      \ list two routers, such as 192.0.2.1,fe80::1. By default, replies\
                      \ use the node's own routes."
                    maxLength: 80
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "must be a router's address, such as 192.0.2.1, or\
                        \ one IPv4 and one IPv6 address separated by a comma"
                      rule: "self.split(',').all(a, isIP(a)) && self.split(',').all(a,\
                        \ self.split(',').exists_one(b, ip(a).family() == ip(b).family()))"
                  healthChecks:
                    description: "Health checks that each node runs locally. A node\
                      \ is eligible to hold the virtual IP only while its checks pass."
                    items:
                      properties:
                        exec:
                          description: "A check that passes if a program exits with\
                            \ status 0. Requires the chart value agent.allowExecChecks."
                          properties:
                            command:
                              description: "The absolute path of the program, followed\
                                \ by its arguments."
                              items:
                                maxLength: 4096
                                type: "string"
                              maxItems: 64
                              minItems: 1
                              type: "array"
                              x-kubernetes-list-type: "atomic"
                              x-kubernetes-validations:
                              - message: "must begin with the absolute path of a program"
                                rule: "self[0].startsWith('/') && !self[0].endsWith('/')"
                              - message: "must be at most 4096 characters in total"
                                rule: "self.map(part, part.size()).sum() <= 4096"
                          required:
                          - "command"
                          type: "object"
                        failureThreshold:
                          default: 3
                          description: "The number of consecutive failed runs after\
                            \ which the check fails, from 1 to 100."
                          maximum: 100.0
                          minimum: 1.0
                          type: "integer"
                        http:
                          description: "A check that passes if an HTTP request returns\
                            \ the expected response."
                          properties:
                            body:
                              description: "Text that must appear in the first 64\
                                \ KiB of the response body."
                              maxLength: 1024
                              minLength: 1
                              type: "string"
                            headers:
                              additionalProperties:
                                maxLength: 4096
                                type: "string"
                              description: "Additional request headers."
                              maxProperties: 16
                              type: "object"
                              x-kubernetes-validations:
                              - message: "each name must be a header name of at most\
                                  \ 64 characters"
                                rule: "self.all(h, h.size() <= 64 && h.matches('^[!#$%&\\\
                                  '*+.^_`|~0-9A-Za-z-]+$'))"
                              - message: "each value must be visible ASCII characters\
                                  \ and spaces, and must not start or end with a space"
                                rule: "self.all(h, self[h].matches('^([!-~]([ -~]*[!-~])?)?$'))"
                              - message: "must not contain Host or connection headers\
                                  \ such as Content-Length; to set Host, use hostHeader"
                                reason: "FieldValueForbidden"
                                rule: "self.all(h, !(h.lowerAscii() in ['host', 'connection',\
                                  \ 'content-length', 'expect', 'keep-alive', 'te',\
                                  \ 'trailer', 'transfer-encoding', 'upgrade']))"
                              - message: "two header names differ only in case: remove\
                                  \ one of them"
                                rule: "self.all(h, self.exists_one(other, other.lowerAscii()\
                                  \ == h.lowerAscii()))"
                              - message: "must be at most 8192 characters in total"
                                rule: "self.map(h, h.size() + self[h].size()).sum()\
                                  \ <= 8192"
                            host:
                              default: "127.0.0.1"
                              description: "The IP address or host name to connect\
                                \ to."
                              maxLength: 253
                              type: "string"
                              x-kubernetes-validations:
                              - message: "must be a host name or a unicast IP address"
                                rule: "isIP(self) ? !ip(self).isUnspecified() && !['224.0.0.0/4',\
                                  \ 'ff00::/8'].exists(r, cidr(r).containsIP(self))\
                                  \ : !self.matches('^[0-9.]+$') && self.matches('^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?([.][A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*$')"
                            hostHeader:
                              description: "The value of the Host header. Default:\
                                \ the check's host and port."
                              maxLength: 255
                              minLength: 1
                              type: "string"
                              x-kubernetes-validations:
                              - message: "must be a host, with or without a port"
                                rule: "self.matches('^[A-Za-z0-9._:\\\\[\\\\]-]+$')"
                            method:
                              default: "GET"
                              description: "The request method: GET, HEAD, POST or\
                                \ OPTIONS. The request has no body."
                              enum:
                              - "GET"
                              - "HEAD"
                              - "OPTIONS"
                              - "POST"
                              type: "string"
                            path:
                              default: "/"
                              description: "The request path, including any query\
                                \ string."
                              maxLength: 1024
                              type: "string"
                              x-kubernetes-validations:
                              - message: "must begin with '/' and contain only visible\
                                  \ ASCII characters other than '#'"
                                rule: "self.matches('^/[!-\"$-~]*$')"
                            port:
                              description: "The port number, from 1 to 65535."
                              maximum: 65535.0
                              minimum: 1.0
                              type: "integer"
                            scheme:
                              default: "HTTP"
                              description: "The protocol of the request: HTTP or HTTPS."
                              enum:
                              - "HTTP"
                              - "HTTPS"
                              type: "string"
                            statuses:
                              default:
                              - "200-299"
                              description: "The HTTP status codes that count as success,\
                                \ such as \"204\" or the range \"200-299\"."
                              items:
                                maxLength: 7
                                type: "string"
                              maxItems: 16
                              minItems: 1
                              type: "array"
                              x-kubernetes-list-type: "atomic"
                              x-kubernetes-validations:
                              - message: "each entry must be a status code from 200\
                                  \ to 599, such as 204, or an ascending range, such\
                                  \ as 200-299"
                                rule: "self.all(s, s.matches('^[2-5][0-9]{2}(-[2-5][0-9]{2})?$')\
                                  \ && (s.size() == 3 || s.substring(0, 3) <= s.substring(4)))"
                            tls:
                              description: "Settings for verifying the server's certificate.\
                                \ Requires the scheme HTTPS."
                              properties:
                                ca:
                                  description: "The CA certificates to trust, in PEM\
                                    \ format. Default: the system's CA certificates."
                                  maxLength: 32768
                                  type: "string"
                                  x-kubernetes-validations:
                                  - message: "must be certificates in PEM format,\
                                      \ starting with -----BEGIN CERTIFICATE-----"
                                    rule: "self.contains('-----BEGIN CERTIFICATE-----')\
                                      \ && self.contains('-----END CERTIFICATE-----')"
                                serverName:
                                  description: "The host name that the server's certificate\
                                    \ must contain. The check also sends this name\
                                    \ as SNI. Default: the check's host."
                                  maxLength: 253
                                  minLength: 1
                                  type: "string"
                                  x-kubernetes-validations:
                                  - message: "must be a host name"
                                    rule: "!self.matches('^[0-9.]+$') && self.matches('^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?([.][A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*$')"
                                skipVerify:
                                  default: false
                                  description: "If true, the check accepts any server\
                                    \ certificate. Cannot be used together with ca."
                                  type: "boolean"
                              type: "object"
                              x-kubernetes-validations:
                              - fieldPath: ".ca"
                                message: "cannot be used with skipVerify: remove one\
                                  \ of the two fields"
                                reason: "FieldValueForbidden"
                                rule: "!(has(self.ca) && self.skipVerify)"
                          required:
                          - "port"
                          type: "object"
                          x-kubernetes-validations:
                          - fieldPath: ".body"
                            message: "cannot be used with HEAD, because a HEAD response\
                              \ has no body"
                            reason: "FieldValueForbidden"
                            rule: "!has(self.body) || self.method != 'HEAD'"
                          - fieldPath: ".tls"
                            message: "has no effect with the scheme HTTP: set scheme\
                              \ to HTTPS"
                            reason: "FieldValueForbidden"
                            rule: "!has(self.tls) || self.scheme == 'HTTPS'"
                        interval:
                          default: "1s"
                          description: "The time between the starts of two consecutive\
                            \ runs, from 100ms to 1h."
                          maxLength: 16
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must be a duration from 100ms to 1h, such as\
                              \ 500ms, 2s or 1m"
                            rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                              \ && duration(self) >= duration('100ms') && duration(self)\
                              \ <= duration('1h')"
                        listening:
                          description: "A check that passes while a socket on the\
                            \ node listens on the given port. To detect a dead application\
                            \ quickly, set interval to 100ms and failureThreshold\
                            \ to 1."
                          properties:
                            address:
                              description: "The IP address that the socket must be\
                                \ bound to. A socket that is bound to the wildcard\
                                \ address also passes. Default: any non-loopback address."
                              maxLength: 45
                              type: "string"
                              x-kubernetes-validations:
                              - message: "must be a unicast IP address"
                                rule: "isIP(self) && !ip(self).isUnspecified() &&\
                                  \ !self.matches('^(2(2[4-9]|3[0-9])[.]|[fF][fF][0-9a-fA-F]{2}:)')"
                            port:
                              description: "The port number, from 1 to 65535."
                              maximum: 65535.0
                              minimum: 1.0
                              type: "integer"
                            protocol:
                              default: "TCP"
                              description: "The protocol of the socket: TCP or UDP."
                              enum:
                              - "TCP"
                              - "UDP"
                              type: "string"
                          required:
                          - "port"
                          type: "object"
                        name:
                          description: "The name of the check. Must be a DNS label\
                            \ that is unique within the virtual IP."
                          maxLength: 63
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must be 1 to 63 lower-case letters, digits and\
                              \ hyphens, and must not start or end with a hyphen"
                            rule: "!format.dns1123Label().validate(self).hasValue()"
                        process:
                          description: "A check that passes while a process with the\
                            \ given name is running. Requires the chart value agent.hostPID.\
                            \ To detect a dead process quickly, set interval to 100ms\
                            \ and failureThreshold to 1."
                          properties:
                            name:
                              description: "The process name, as shown by 'ps -e'.\
                                \ Only the first 15 characters are compared."
                              maxLength: 255
                              type: "string"
                              x-kubernetes-validations:
                              - message: "must be a process name as 'ps -e' shows\
                                  \ it, without a path"
                                rule: "self.matches('^[!-.0-~][ -.0-~]*$')"
                          required:
                          - "name"
                          type: "object"
                        retryInterval:
                          description: "The time between runs after a failed run,\
                            \ from 10ms up to interval. The retries end when the check\
                            \ passes or reaches failureThreshold."
                          maxLength: 16
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must be a duration from 10ms to 1h, such as\
                              \ 500ms, 2s or 1m"
                            rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                              \ && duration(self) >= duration('10ms') && duration(self)\
                              \ <= duration('1h')"
                        role:
                          description: "If true, the check stands for a role that\
                            \ only one node has, such as a database's primary. While\
                            \ it passes on several nodes, the virtual IP goes to no\
                            \ node but its last holder."
                          type: "boolean"
                        startDelay:
                          default: "0s"
                          description: "The delay before the first run, up to 1h."
                          maxLength: 16
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must be a duration from 0s to 1h, such as 500ms,\
                              \ 2s or 1m"
                            rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                              \ && duration(self) >= duration('0s') && duration(self)\
                              \ <= duration('1h')"
                        successThreshold:
                          default: 2
                          description: "The number of consecutive successful runs\
                            \ after which the check passes, from 1 to 100."
                          maximum: 100.0
                          minimum: 1.0
                          type: "integer"
                        tcp:
                          description: "A check that passes if a TCP connection can\
                            \ be opened."
                          properties:
                            host:
                              default: "127.0.0.1"
                              description: "The IP address or host name to connect\
                                \ to."
                              maxLength: 253
                              type: "string"
                              x-kubernetes-validations:
                              - message: "must be a host name or a unicast IP address"
                                rule: "isIP(self) ? !ip(self).isUnspecified() && !['224.0.0.0/4',\
                                  \ 'ff00::/8'].exists(r, cidr(r).containsIP(self))\
                                  \ : !self.matches('^[0-9.]+$') && self.matches('^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?([.][A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*$')"
                            port:
                              description: "The port number, from 1 to 65535."
                              maximum: 65535.0
                              minimum: 1.0
                              type: "integer"
                          required:
                          - "port"
                          type: "object"
                        timeout:
                          description: "The time limit for one run, from 10ms to 1m.\
                            \ For http and tcp checks, the timeout must not exceed\
                            \ interval. The default is 10s for listening and process\
                            \ checks. For other checks, the default is 500ms or interval,\
                            \ whichever is shorter."
                          maxLength: 16
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must be a duration from 10ms to 1m, such as\
                              \ 500ms, 2s or 1m"
                            rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                              \ && duration(self) >= duration('10ms') && duration(self)\
                              \ <= duration('1m')"
                        weight:
                          description: "A number from -1000 to -1 that is added to\
                            \ a node's priority while the check fails on that node.\
                            \ If no weight is set, a node with a failing check cannot\
                            \ hold the virtual IP."
                          maximum: -1.0
                          minimum: -1000.0
                          type: "integer"
                      required:
                      - "name"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "must have exactly one of http, tcp, exec, listening\
                          \ and process"
                        messageExpression: "\"the check '\" + self.name + \"' must\
                          \ have exactly one of http, tcp, exec, listening and process\""
                        rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.listening),\
                          \ has(self.process)].exists_one(kind, kind)"
                      - fieldPath: ".timeout"
                        message: "must not be longer than interval"
                        messageExpression: "\"is \" + self.timeout + \", but must\
                          \ not be longer than the interval of \" + self.interval"
                        rule: "!has(self.timeout) || !(has(self.http) || has(self.tcp))\
                          \ || !self.timeout.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                          \ || !self.interval.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                          \ || duration(self.timeout) <= duration(self.interval)"
                      - fieldPath: ".retryInterval"
                        message: "must not be longer than interval"
                        rule: "!has(self.retryInterval) || !self.retryInterval.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                          \ || !self.interval.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                          \ || duration(self.retryInterval) <= duration(self.interval)"
                      - fieldPath: ".weight"
                        message: "a role check cannot have a weight"
                        rule: "!(has(self.role) && self.role && has(self.weight))"
                    maxItems: 15
                    type: "array"
                    x-kubernetes-list-map-keys:
                    - "name"
                    x-kubernetes-list-type: "map"
                    x-kubernetes-validations:
                    - message: "the name 'local-endpoints' is reserved for the check\
                        \ of Services with externalTrafficPolicy Local"
                      rule: "self.all(c, c.name != 'local-endpoints')"
                    - message: "the certificates in all 'ca' fields must be at most\
                        \ 48 KiB in total"
                      rule: "self.map(c, has(c.http) && has(c.http.tls) && has(c.http.tls.ca)\
                        \ ? c.http.tls.ca.size() : 0).sum() <= 49152"
                    - message: "only one check can stand for a role"
                      rule: "self.filter(c, has(c.role) && c.role).size() <= 1"
                  ifNoneHealthy:
                    default: "Release"
                    description: "What happens when the health checks fail on every\
                      \ node. Release: no node holds the virtual IP. Stay: the virtual\
                      \ IP stays on its current holder."
                    enum:
                    - "Release"
                    - "Stay"
                    type: "string"
                  interface:
                    description: "The name of the interface to bind the addresses\
                      \ to. The wildcards * and ? are allowed. Default: the interface\
                      \ that each node's agent is configured to use."
                    maxLength: 15
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "must be a Linux interface name of 1 to 15 characters\
                        \ without '/', ':' or spaces; the wildcards '*' and '?' are\
                        \ allowed"
                      rule: "self.matches('^[!-.0-9;-~]+$') && self != '.' && self\
                        \ != '..'"
                  interfaceBySubnet:
                    default: false
                    description: "If true, each node uses the interface that has an\
                      \ address in the virtual IP's subnet."
                    type: "boolean"
                  lockDelay:
                    default: "1s"
                    description: "How long a node stays ineligible after it fails\
                      \ to serve the virtual IP, up to 1h."
                    maxLength: 16
                    type: "string"
                    x-kubernetes-validations:
                    - message: "must be a duration from 0s to 1h, such as 500ms, 2s\
                        \ or 1m"
                      rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                        \ && duration(self) >= duration('0s') && duration(self) <=\
                        \ duration('1h')"
                  nodeExpressions:
                    description: "Additional requirements on node labels. A node must\
                      \ meet all requirements to hold the virtual IP."
                    items:
                      properties:
                        key:
                          description: "The key of the node label."
                          maxLength: 317
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must be a label key, such as zone or example.com/zone,\
                              \ made of letters, digits, '-', '_' and '.'"
                            rule: "!format.qualifiedName().validate(self).hasValue()"
                        operator:
                          description: "How the label is matched. In: the label has\
                            \ one of the values. NotIn: the label is missing or has\
                            \ none of the values. Exists: the label is present. DoesNotExist:\
                            \ the label is missing."
                          enum:
                          - "DoesNotExist"
                          - "Exists"
                          - "In"
                          - "NotIn"
                          type: "string"
                        values:
                          description: "The label values to match. Only for the operators\
                            \ In and NotIn."
                          items:
                            maxLength: 63
                            type: "string"
                          maxItems: 16
                          type: "array"
                          x-kubernetes-list-type: "atomic"
                      required:
                      - "key"
                      - "operator"
                      type: "object"
                      x-kubernetes-validations:
                      - fieldPath: ".values"
                        message: "is required for the operators In and NotIn, and\
                          \ is not allowed for the other operators"
                        rule: "(self.operator in ['In', 'NotIn']) == (has(self.values)\
                          \ && self.values.size() > 0)"
                    maxItems: 16
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                  nodeSelector:
                    additionalProperties:
                      maxLength: 63
                      type: "string"
                    description: "The labels that a node must have to hold the virtual\
                      \ IP."
                    maxProperties: 16
                    type: "object"
                    x-kubernetes-validations:
                    - message: "each key must be a label key, such as zone or example.com/zone;\
                        \ use letters, digits, '-', '_' and '.', and start and end\
                        \ with a letter or digit"
                      rule: "self.all(k, !format.qualifiedName().validate(k).hasValue())"
                    - message: "each value must be a label value of up to 63 letters,\
                        \ digits, '-', '_' and '.', and must start and end with a\
                        \ letter or digit"
                      rule: "self.all(k, !format.labelValue().validate(self[k]).hasValue())"
                  onQuorumLoss:
                    default: "Release"
                    description: "What the holder does when it loses the quorum. Release:\
                      \ the holder removes the virtual IP. Keep: the holder continues\
                      \ to serve the virtual IP. WARNING: with Keep, two nodes may\
                      \ serve the virtual IP at the same time."
                    enum:
                    - "Keep"
                    - "Release"
                    type: "string"
                  preemption:
                    default:
                      policy: "Never"
                    description: "Whether the virtual IP moves from a healthy holder\
                      \ to a more preferred node."
                    properties:
                      delay:
                        description: "How long the preferred node must be available\
                          \ before the virtual IP moves, from 100ms to 24h. Required\
                          \ for the policy Delayed, and not allowed for other policies."
                        maxLength: 16
                        type: "string"
                        x-kubernetes-validations:
                        - message: "must be a duration from 100ms to 24h, such as\
                            \ 500ms, 2s or 1m"
                          rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                            \ && duration(self) >= duration('100ms') && duration(self)\
                            \ <= duration('24h')"
                      policy:
                        default: "Never"
                        description: "When the virtual IP moves to a preferred node.\
                          \ Never: the virtual IP stays on its holder. Always: the\
                          \ virtual IP moves immediately. Delayed: the virtual IP\
                          \ moves after the preferred node has been available for\
                          \ the whole delay."
                        enum:
                        - "Always"
                        - "Delayed"
                        - "Never"
                        type: "string"
                    type: "object"
                    x-kubernetes-validations:
                    - fieldPath: ".delay"
                      message: "'delay' is missing: the policy Delayed requires a\
                        \ delay, such as 30s"
                      reason: "FieldValueRequired"
                      rule: "self.policy != 'Delayed' || has(self.delay)"
                    - fieldPath: ".delay"
                      message: "'delay' is only allowed with the policy Delayed"
                      reason: "FieldValueForbidden"
                      rule: "self.policy == 'Delayed' || !has(self.delay)"
                  preferredNodes:
                    description: "The names of the preferred nodes, starting with\
                      \ the most preferred. Unlisted nodes have the lowest preference."
                    items:
                      maxLength: 253
                      type: "string"
                    maxItems: 50
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                    x-kubernetes-validations:
                    - message: "each entry must be a node name, made of lower-case\
                        \ letters, digits, '-' and '.'"
                      messageExpression: "\"'\" + self.filter(n, format.dns1123Subdomain().validate(n).hasValue())[0]\
                        \ + \"' is not a node name: use only lower-case letters, digits,\
                        \ '-' and '.'\""
                      rule: "self.all(n, !format.dns1123Subdomain().validate(n).hasValue())"
                    - message: "must not contain the same node twice"
                      messageExpression: "\"'\" + self.filter(n, !self.exists_one(m,\
                        \ m == n))[0] + \"' is listed twice\""
                      rule: "self.all(n, self.exists_one(m, m == n))"
                type: "object"
                x-kubernetes-validations:
                - fieldPath: ".interfaceBySubnet"
                  message: "cannot be used with 'interface': remove one of the two\
                    \ fields"
                  reason: "FieldValueForbidden"
                  rule: "!(has(self.interface) && self.interfaceBySubnet)"
            required:
            - "addresses"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".confineNamespaces"
              message: "requires serviceNamespaces or namespaceSelector"
              reason: "FieldValueForbidden"
              rule: "!self.confineNamespaces || (has(self.serviceNamespaces) && size(self.serviceNamespaces)\
                \ > 0) || (has(self.namespaceSelector) && size(self.namespaceSelector)\
                \ > 0)"
          status:
            description: "The observed usage of the pool."
            properties:
              addressSummary:
                description: "The addresses as one line of text, for the ADDRESSES\
                  \ column of kubectl get."
                type: "string"
              assigned:
                description: "The number of the pool's addresses that VirtualIPs use.\
                  \ VirtualIPs that do not belong to a Service are also counted."
                type: "integer"
              availableIPv4:
                description: "The number of free IPv4 addresses, capped at 9223372036854775807.\
                  \ Absent if the pool contains no IPv4 addresses."
                type: "integer"
              availableIPv6:
                description: "The number of free IPv6 addresses, capped at 9223372036854775807.\
                  \ Absent if the pool contains no IPv6 addresses."
                type: "integer"
              conditions:
                description: "The conditions of the pool: Accepted, AddressesAvailable\
                  \ and Overlapping."
                items:
                  description: "One aspect of the pool's state."
                  properties:
                    lastTransitionTime:
                      format: "date-time"
                      type: "string"
                    message:
                      maxLength: 32768
                      type: "string"
                    observedGeneration:
                      minimum: 0.0
                      type: "integer"
                    reason:
                      maxLength: 1024
                      minLength: 1
                      pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"
                      type: "string"
                    status:
                      enum:
                      - "True"
                      - "False"
                      - "Unknown"
                      type: "string"
                    type:
                      maxLength: 316
                      type: "string"
                  required:
                  - "lastTransitionTime"
                  - "message"
                  - "reason"
                  - "status"
                  - "type"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "type"
                x-kubernetes-list-type: "map"
              observedGeneration:
                description: "The metadata.generation that this status describes."
                type: "integer"
              usedAddresses:
                description: "The addresses that are or were in use, in the order\
                  \ in which they will be reused."
                type: "string"
            type: "object"
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - message: "metadata.name must be 1 to 63 lower-case letters, digits and hyphens,\
            \ and must not start or end with a hyphen"
          rule: "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([a-z0-9-]*[a-z0-9])?$')"
    served: true
    storage: true
    subresources:
      status: {}
---
# Source: quorum-vip/templates/crds.yaml
# Generated from the Java types in crds/ (docs/adr/0019-the-virtualip-resource.md). Change those instead.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  labels:
    app.kubernetes.io/name: "quorum-vip"
  name: "virtualips.quorumvip.io"
spec:
  group: "quorumvip.io"
  names:
    kind: "VirtualIP"
    categories:
    - "quorumvip"
    plural: "virtualips"
    shortNames:
    - "vip"
    singular: "virtualip"
  scope: "Cluster"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.addressSummary"
      name: "ADDRESS"
      type: "string"
    - jsonPath: ".status.holder.node"
      name: "HOLDER"
      type: "string"
    - jsonPath: ".status.conditions[?(@.type=='Ready')].status"
      name: "READY"
      type: "string"
    - jsonPath: ".status.conditions[?(@.type=='QuorumAvailable')].status"
      name: "QUORUM"
      type: "string"
    - jsonPath: ".status.lastFailoverAt"
      name: "LAST-FAILOVER"
      type: "date"
    - jsonPath: ".status.quorum.survivesFailures"
      name: "SURVIVES"
      type: "integer"
    - jsonPath: ".metadata.creationTimestamp"
      name: "AGE"
      type: "date"
    - jsonPath: ".status.holder.interface"
      name: "INTERFACE"
      priority: 1
      type: "string"
    - jsonPath: ".status.holder.mac"
      name: "MAC"
      priority: 1
      type: "string"
    - jsonPath: ".status.conditions[?(@.type=='Ready')].reason"
      name: "REASON"
      priority: 1
      type: "string"
    - jsonPath: ".status.transitions"
      name: "TRANSITIONS"
      priority: 1
      type: "integer"
    - jsonPath: ".status.eligibleNodes"
      name: "ELIGIBLE"
      priority: 1
      type: "string"
    - jsonPath: ".status.quorum.voters"
      name: "VOTERS"
      priority: 1
      type: "string"
    - jsonPath: ".status.quorum.spares"
      name: "SPARES"
      priority: 1
      type: "string"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "A virtual IP that is held by exactly one node of the cluster."
        properties:
          spec:
            description: "The desired state of the virtual IP."
            properties:
              addressInterfaces:
                additionalProperties:
                  maxLength: 15
                  minLength: 1
                  type: "string"
                description: "An interface name or pattern for single addresses, such\
                  \ as {203.0.113.1: eth1}. For those addresses, it overrides interface\
                  \ and interfaceBySubnet."
                maxProperties: 64
                type: "object"
                x-kubernetes-validations:
                - message: "each value must be a Linux interface name of 1 to 15 characters\
                    \ without '/', ':' or spaces; the wildcards '*' and '?' are allowed"
                  rule: "self.all(a, self[a].matches('^[!-.0-9;-~]+$') && self[a]\
                    \ != '.' && self[a] != '..')"
              addresses:
                description: "A list of 1 to 64 addresses with their prefix lengths,\
                  \ such as 192.0.2.5/24 or 2001:db8::5/64. All addresses are always\
                  \ on the same node."
                items:
                  maxLength: 49
                  type: "string"
                maxItems: 64
                minItems: 1
                type: "array"
                x-kubernetes-list-type: "atomic"
                x-kubernetes-validations:
                - message: "each entry must be ADDRESS/PREFIX, such as 192.0.2.5/24\
                    \ or 2001:db8::5/64"
                  messageExpression: "\"'\" + self.filter(a, !isCIDR(a))[0] + \"'\
                    \ is not ADDRESS/PREFIX, such as 192.0.2.5/24 or 2001:db8::5/64\""
                  rule: "self.all(a, isCIDR(a))"
                - message: "each prefix length must be 1 or more"
                  messageExpression: "\"'\" + self.filter(a, isCIDR(a) && (cidr(a).prefixLength()\
                    \ == 0))[0] + \"' has the prefix length 0; use a prefix length\
                    \ of 1 or more\""
                  rule: "self.all(a, !isCIDR(a) || !(cidr(a).prefixLength() == 0))"
                - message: "each entry must be a valid host address"
                  messageExpression: "\"'\" + self.filter(a, isCIDR(a) && (['0.0.0.0/8',\
                    \ '127.0.0.0/8', '169.254.0.0/16', '224.0.0.0/3', '::/96', 'ff00::/8'].exists(r,\
                    \ cidr(r).containsIP(cidr(a).ip()))))[0] + \"' is not a valid\
                    \ host address: it is unspecified, loopback, multicast, reserved,\
                    \ or an IPv4 link-local address\""
                  rule: "self.all(a, !isCIDR(a) || !(['0.0.0.0/8', '127.0.0.0/8',\
                    \ '169.254.0.0/16', '224.0.0.0/3', '::/96', 'ff00::/8'].exists(r,\
                    \ cidr(r).containsIP(cidr(a).ip()))))"
                - message: "must not contain a network address"
                  messageExpression: "\"'\" + self.filter(a, isCIDR(a) && (cidr(a).prefixLength()\
                    \ < (cidr(a).ip().family() == 4 ? 31 : 127) && cidr(a).masked().ip()\
                    \ == cidr(a).ip()))[0] + \"' is the network address; use a host\
                    \ address\""
                  rule: "self.all(a, !isCIDR(a) || !(cidr(a).prefixLength() < (cidr(a).ip().family()\
                    \ == 4 ? 31 : 127) && cidr(a).masked().ip() == cidr(a).ip()))"
                - message: "must not contain a broadcast address"
                  messageExpression: "\"'\" + self.filter(a, isCIDR(a) && (cidr(a).ip().family()\
                    \ == 4 && cidr(a).prefixLength() < 31 && [0, 1, 2, 3].all(i, cidr(a).prefixLength()\
                    \ >= 8 * i + 8 || (int(a.split('/')[0].split('.')[i]) + 1) % [256,\
                    \ 128, 64, 32, 16, 8, 4, 2][cidr(a).prefixLength() <= 8 * i ?\
                    \ 0 : cidr(a).prefixLength() - 8 * i] == 0)))[0] + \"' is the\
                    \ broadcast address; use a host address\""
                  rule: "self.all(a, !isCIDR(a) || !(cidr(a).ip().family() == 4 &&\
                    \ cidr(a).prefixLength() < 31 && [0, 1, 2, 3].all(i, cidr(a).prefixLength()\
                    \ >= 8 * i + 8 || (int(a.split('/')[0].split('.')[i]) + 1) % [256,\
                    \ 128, 64, 32, 16, 8, 4, 2][cidr(a).prefixLength() <= 8 * i ?\
                    \ 0 : cidr(a).prefixLength() - 8 * i] == 0)))"
                - message: "must not contain the same address twice"
                  messageExpression: "\"'\" + self.filter(a, !self.exists_one(b, (a\
                    \ == b || (isCIDR(a) && isCIDR(b) && cidr(a).ip() == cidr(b).ip()))))[0]\
                    \ + \"' is listed twice\""
                  rule: "self.all(a, self.exists_one(b, (a == b || (isCIDR(a) && isCIDR(b)\
                    \ && cidr(a).ip() == cidr(b).ip()))))"
              advertise:
                description: "How the holder advertises the virtual IP. Layer2 uses\
                  \ ARP and IPv6 neighbor discovery. Route adds a kernel route for\
                  \ a routing daemon to announce. Provider runs a program that calls\
                  \ a cloud API. Default: Layer2."
                enum:
                - "Layer2"
                - "Provider"
                - "Route"
                type: "string"
              announcement:
                default:
                  count: 5
                  interval: "100ms"
                  refresh: "10s"
                description: "How often the holder announces the virtual IP with gratuitous\
                  \ ARP or IPv6 neighbor advertisements."
                properties:
                  count:
                    default: 5
                    description: "The number of announcements that the new holder\
                      \ sends right after a move, from 1 to 20."
                    maximum: 20.0
                    minimum: 1.0
                    type: "integer"
                  interval:
                    default: "100ms"
                    description: "The time between the announcements that follow a\
                      \ move, from 10ms to 10s."
                    maxLength: 16
                    type: "string"
                    x-kubernetes-validations:
                    - message: "must be a duration from 10ms to 10s, such as 500ms,\
                        \ 2s or 1m"
                      rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                        \ && duration(self) >= duration('10ms') && duration(self)\
                        \ <= duration('10s')"
                  refresh:
                    default: "10s"
                    description: "The time between the periodic announcements that\
                      \ refresh the neighbors' caches, from 1s to 1h."
                    maxLength: 16
                    type: "string"
                    x-kubernetes-validations:
                    - message: "must be a duration from 1s to 1h, such as 500ms, 2s\
                        \ or 1m"
                      rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                        \ && duration(self) >= duration('1s') && duration(self) <=\
                        \ duration('1h')"
                type: "object"
              antiAffinity:
                description: "The name of a group. Virtual IPs of the same group are\
                  \ kept on different nodes, as far as the eligible nodes allow. This\
                  \ takes precedence over preferredNodes."
                maxLength: 63
                type: "string"
                x-kubernetes-validations:
                - message: "must be 1 to 63 lower-case letters, digits and hyphens,\
                    \ and must not start or end with a hyphen"
                  rule: "!format.dns1123Label().validate(self).hasValue()"
              conflictPolicy:
                default: "Refuse"
                description: "What happens when another machine already uses one of\
                  \ the addresses. Refuse: the node does not bind the address. Report:\
                  \ the node binds the address and reports the conflict."
                enum:
                - "Refuse"
                - "Report"
                type: "string"
              connections:
                description: "What happens to open TCP connections when the virtual\
                  \ IP moves. Reset: the connections are reset at both ends. Keep:\
                  \ the connections are left to time out. Default: Reset."
                enum:
                - "Keep"
                - "Reset"
                type: "string"
              egress:
                description: "The forwarded traffic that the holder source-NATs to\
                  \ the virtual IP. By default, no traffic is translated."
                properties:
                  except:
                    description: "Destination addresses and networks that are exempt\
                      \ from source NAT."
                    items:
                      maxLength: 43
                      type: "string"
                    maxItems: 1000
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                    x-kubernetes-validations:
                    - message: "each entry must be an address or a network, such as\
                        \ 10.244.1.7 or 10.244.0.0/16"
                      rule: "self.all(n, isIP(n) || (isCIDR(n) && cidr(n).masked().ip()\
                        \ == cidr(n).ip()))"
                  from:
                    description: "The source addresses to translate, such as 10.244.1.7,\
                      \ or source networks, such as 10.88.0.0/24."
                    items:
                      maxLength: 43
                      type: "string"
                    maxItems: 1000
                    minItems: 1
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                    x-kubernetes-validations:
                    - message: "each entry must be an address or a network, such as\
                        \ 10.244.1.7 or 10.244.0.0/16"
                      rule: "self.all(n, isIP(n) || (isCIDR(n) && cidr(n).masked().ip()\
                        \ == cidr(n).ip()))"
                required:
                - "from"
                type: "object"
              failover:
                description: "The failover timing that the virtual IP requires. This\
                  \ field does not change the timing of the agents. If the agents\
                  \ use a different timing, the VirtualIP is not accepted. By default,\
                  \ any timing is accepted."
                properties:
                  leaseDuration:
                    description: "The duration of a lease, from 100ms to 30s. Requires\
                      \ renewInterval."
                    maxLength: 16
                    type: "string"
                    x-kubernetes-validations:
                    - message: "must be a duration from 100ms to 30s, such as 500ms,\
                        \ 2s or 1m"
                      rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                        \ && duration(self) >= duration('100ms') && duration(self)\
                        \ <= duration('30s')"
                  profile:
                    description: "A predefined timing. Fast is a 200ms lease that\
                      \ is renewed every 40ms. Balanced is a 500ms lease that is renewed\
                      \ every 100ms. Conservative is a 2s lease that is renewed every\
                      \ 400ms. Cannot be used together with leaseDuration and renewInterval."
                    enum:
                    - "Balanced"
                    - "Conservative"
                    - "Fast"
                    type: "string"
                  renewInterval:
                    description: "The time between lease renewals, from 10ms to a\
                      \ fifth of leaseDuration."
                    maxLength: 16
                    type: "string"
                    x-kubernetes-validations:
                    - message: "must be a duration from 10ms to 6s, such as 500ms,\
                        \ 2s or 1m"
                      rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                        \ && duration(self) >= duration('10ms') && duration(self)\
                        \ <= duration('6s')"
                type: "object"
                x-kubernetes-validations:
                - message: "set either profile, or both leaseDuration and renewInterval"
                  rule: "has(self.profile) != (has(self.leaseDuration) || has(self.renewInterval))"
                - message: "leaseDuration and renewInterval must be set together"
                  reason: "FieldValueRequired"
                  rule: "has(self.leaseDuration) == has(self.renewInterval)"
                - fieldPath: ".renewInterval"
                  message: "must be at most a fifth of leaseDuration, so that the\
                    \ lease survives a few lost renewals"
                  rule: "!has(self.leaseDuration) || !has(self.renewInterval) || !self.leaseDuration.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                    \ || !self.renewInterval.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                    \ || duration(self.renewInterval) + duration(self.renewInterval)\
                    \ + duration(self.renewInterval) + duration(self.renewInterval)\
                    \ + duration(self.renewInterval) <= duration(self.leaseDuration)"
              gateway:
                description: "The router for replies to clients outside the virtual\
                  \ IP's subnet, such as 192.0.2.1. Set this field if the node's default\
                  \ route uses a different router. For both address families, list\
                  \ two routers, such as 192.0.2.1,fe80::1. By default, replies use\
                  \ the node's own routes."
                maxLength: 80
                minLength: 1
                type: "string"
                x-kubernetes-validations:
                - message: "must be a router's address, such as 192.0.2.1, or one\
                    \ IPv4 and one IPv6 address separated by a comma"
                  rule: "self.split(',').all(a, isIP(a)) && self.split(',').all(a,\
                    \ self.split(',').exists_one(b, ip(a).family() == ip(b).family()))"
              healthChecks:
                description: "Health checks that each node runs locally. A node is\
                  \ eligible to hold the virtual IP only while its checks pass."
                items:
                  properties:
                    exec:
                      description: "A check that passes if a program exits with status\
                        \ 0. Requires the chart value agent.allowExecChecks."
                      properties:
                        command:
                          description: "The absolute path of the program, followed\
                            \ by its arguments."
                          items:
                            maxLength: 4096
                            type: "string"
                          maxItems: 64
                          minItems: 1
                          type: "array"
                          x-kubernetes-list-type: "atomic"
                          x-kubernetes-validations:
                          - message: "must begin with the absolute path of a program"
                            rule: "self[0].startsWith('/') && !self[0].endsWith('/')"
                          - message: "must be at most 4096 characters in total"
                            rule: "self.map(part, part.size()).sum() <= 4096"
                      required:
                      - "command"
                      type: "object"
                    failureThreshold:
                      default: 3
                      description: "The number of consecutive failed runs after which\
                        \ the check fails, from 1 to 100."
                      maximum: 100.0
                      minimum: 1.0
                      type: "integer"
                    http:
                      description: "A check that passes if an HTTP request returns\
                        \ the expected response."
                      properties:
                        body:
                          description: "Text that must appear in the first 64 KiB\
                            \ of the response body."
                          maxLength: 1024
                          minLength: 1
                          type: "string"
                        headers:
                          additionalProperties:
                            maxLength: 4096
                            type: "string"
                          description: "Additional request headers."
                          maxProperties: 16
                          type: "object"
                          x-kubernetes-validations:
                          - message: "each name must be a header name of at most 64\
                              \ characters"
                            rule: "self.all(h, h.size() <= 64 && h.matches('^[!#$%&\\\
                              '*+.^_`|~0-9A-Za-z-]+$'))"
                          - message: "each value must be visible ASCII characters\
                              \ and spaces, and must not start or end with a space"
                            rule: "self.all(h, self[h].matches('^([!-~]([ -~]*[!-~])?)?$'))"
                          - message: "must not contain Host or connection headers\
                              \ such as Content-Length; to set Host, use hostHeader"
                            reason: "FieldValueForbidden"
                            rule: "self.all(h, !(h.lowerAscii() in ['host', 'connection',\
                              \ 'content-length', 'expect', 'keep-alive', 'te', 'trailer',\
                              \ 'transfer-encoding', 'upgrade']))"
                          - message: "two header names differ only in case: remove\
                              \ one of them"
                            rule: "self.all(h, self.exists_one(other, other.lowerAscii()\
                              \ == h.lowerAscii()))"
                          - message: "must be at most 8192 characters in total"
                            rule: "self.map(h, h.size() + self[h].size()).sum() <=\
                              \ 8192"
                        host:
                          default: "127.0.0.1"
                          description: "The IP address or host name to connect to."
                          maxLength: 253
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must be a host name or a unicast IP address"
                            rule: "isIP(self) ? !ip(self).isUnspecified() && !['224.0.0.0/4',\
                              \ 'ff00::/8'].exists(r, cidr(r).containsIP(self)) :\
                              \ !self.matches('^[0-9.]+$') && self.matches('^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?([.][A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*$')"
                        hostHeader:
                          description: "The value of the Host header. Default: the\
                            \ check's host and port."
                          maxLength: 255
                          minLength: 1
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must be a host, with or without a port"
                            rule: "self.matches('^[A-Za-z0-9._:\\\\[\\\\]-]+$')"
                        method:
                          default: "GET"
                          description: "The request method: GET, HEAD, POST or OPTIONS.\
                            \ The request has no body."
                          enum:
                          - "GET"
                          - "HEAD"
                          - "OPTIONS"
                          - "POST"
                          type: "string"
                        path:
                          default: "/"
                          description: "The request path, including any query string."
                          maxLength: 1024
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must begin with '/' and contain only visible\
                              \ ASCII characters other than '#'"
                            rule: "self.matches('^/[!-\"$-~]*$')"
                        port:
                          description: "The port number, from 1 to 65535."
                          maximum: 65535.0
                          minimum: 1.0
                          type: "integer"
                        scheme:
                          default: "HTTP"
                          description: "The protocol of the request: HTTP or HTTPS."
                          enum:
                          - "HTTP"
                          - "HTTPS"
                          type: "string"
                        statuses:
                          default:
                          - "200-299"
                          description: "The HTTP status codes that count as success,\
                            \ such as \"204\" or the range \"200-299\"."
                          items:
                            maxLength: 7
                            type: "string"
                          maxItems: 16
                          minItems: 1
                          type: "array"
                          x-kubernetes-list-type: "atomic"
                          x-kubernetes-validations:
                          - message: "each entry must be a status code from 200 to\
                              \ 599, such as 204, or an ascending range, such as 200-299"
                            rule: "self.all(s, s.matches('^[2-5][0-9]{2}(-[2-5][0-9]{2})?$')\
                              \ && (s.size() == 3 || s.substring(0, 3) <= s.substring(4)))"
                        tls:
                          description: "Settings for verifying the server's certificate.\
                            \ Requires the scheme HTTPS."
                          properties:
                            ca:
                              description: "The CA certificates to trust, in PEM format.\
                                \ Default: the system's CA certificates."
                              maxLength: 32768
                              type: "string"
                              x-kubernetes-validations:
                              - message: "must be certificates in PEM format, starting\
                                  \ with -----BEGIN CERTIFICATE-----"
                                rule: "self.contains('-----BEGIN CERTIFICATE-----')\
                                  \ && self.contains('-----END CERTIFICATE-----')"
                            serverName:
                              description: "The host name that the server's certificate\
                                \ must contain. The check also sends this name as\
                                \ SNI. Default: the check's host."
                              maxLength: 253
                              minLength: 1
                              type: "string"
                              x-kubernetes-validations:
                              - message: "must be a host name"
                                rule: "!self.matches('^[0-9.]+$') && self.matches('^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?([.][A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*$')"
                            skipVerify:
                              default: false
                              description: "If true, the check accepts any server\
                                \ certificate. Cannot be used together with ca."
                              type: "boolean"
                          type: "object"
                          x-kubernetes-validations:
                          - fieldPath: ".ca"
                            message: "cannot be used with skipVerify: remove one of\
                              \ the two fields"
                            reason: "FieldValueForbidden"
                            rule: "!(has(self.ca) && self.skipVerify)"
                      required:
                      - "port"
                      type: "object"
                      x-kubernetes-validations:
                      - fieldPath: ".body"
                        message: "cannot be used with HEAD, because a HEAD response\
                          \ has no body"
                        reason: "FieldValueForbidden"
                        rule: "!has(self.body) || self.method != 'HEAD'"
                      - fieldPath: ".tls"
                        message: "has no effect with the scheme HTTP: set scheme to\
                          \ HTTPS"
                        reason: "FieldValueForbidden"
                        rule: "!has(self.tls) || self.scheme == 'HTTPS'"
                    interval:
                      default: "1s"
                      description: "The time between the starts of two consecutive\
                        \ runs, from 100ms to 1h."
                      maxLength: 16
                      type: "string"
                      x-kubernetes-validations:
                      - message: "must be a duration from 100ms to 1h, such as 500ms,\
                          \ 2s or 1m"
                        rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                          \ && duration(self) >= duration('100ms') && duration(self)\
                          \ <= duration('1h')"
                    listening:
                      description: "A check that passes while a socket on the node\
                        \ listens on the given port. To detect a dead application\
                        \ quickly, set interval to 100ms and failureThreshold to 1."
                      properties:
                        address:
                          description: "The IP address that the socket must be bound\
                            \ to. A socket that is bound to the wildcard address also\
                            \ passes. Default: any non-loopback address."
                          maxLength: 45
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must be a unicast IP address"
                            rule: "isIP(self) && !ip(self).isUnspecified() && !self.matches('^(2(2[4-9]|3[0-9])[.]|[fF][fF][0-9a-fA-F]{2}:)')"
                        port:
                          description: "The port number, from 1 to 65535."
                          maximum: 65535.0
                          minimum: 1.0
                          type: "integer"
                        protocol:
                          default: "TCP"
                          description: "The protocol of the socket: TCP or UDP."
                          enum:
                          - "TCP"
                          - "UDP"
                          type: "string"
                      required:
                      - "port"
                      type: "object"
                    name:
                      description: "The name of the check. Must be a DNS label that\
                        \ is unique within the virtual IP."
                      maxLength: 63
                      type: "string"
                      x-kubernetes-validations:
                      - message: "must be 1 to 63 lower-case letters, digits and hyphens,\
                          \ and must not start or end with a hyphen"
                        rule: "!format.dns1123Label().validate(self).hasValue()"
                    process:
                      description: "A check that passes while a process with the given\
                        \ name is running. Requires the chart value agent.hostPID.\
                        \ To detect a dead process quickly, set interval to 100ms\
                        \ and failureThreshold to 1."
                      properties:
                        name:
                          description: "The process name, as shown by 'ps -e'. Only\
                            \ the first 15 characters are compared."
                          maxLength: 255
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must be a process name as 'ps -e' shows it,\
                              \ without a path"
                            rule: "self.matches('^[!-.0-~][ -.0-~]*$')"
                      required:
                      - "name"
                      type: "object"
                    retryInterval:
                      description: "The time between runs after a failed run, from\
                        \ 10ms up to interval. The retries end when the check passes\
                        \ or reaches failureThreshold."
                      maxLength: 16
                      type: "string"
                      x-kubernetes-validations:
                      - message: "must be a duration from 10ms to 1h, such as 500ms,\
                          \ 2s or 1m"
                        rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                          \ && duration(self) >= duration('10ms') && duration(self)\
                          \ <= duration('1h')"
                    role:
                      description: "If true, the check stands for a role that only\
                        \ one node has, such as a database's primary. While it passes\
                        \ on several nodes, the virtual IP goes to no node but its\
                        \ last holder."
                      type: "boolean"
                    startDelay:
                      default: "0s"
                      description: "The delay before the first run, up to 1h."
                      maxLength: 16
                      type: "string"
                      x-kubernetes-validations:
                      - message: "must be a duration from 0s to 1h, such as 500ms,\
                          \ 2s or 1m"
                        rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                          \ && duration(self) >= duration('0s') && duration(self)\
                          \ <= duration('1h')"
                    successThreshold:
                      default: 2
                      description: "The number of consecutive successful runs after\
                        \ which the check passes, from 1 to 100."
                      maximum: 100.0
                      minimum: 1.0
                      type: "integer"
                    tcp:
                      description: "A check that passes if a TCP connection can be\
                        \ opened."
                      properties:
                        host:
                          default: "127.0.0.1"
                          description: "The IP address or host name to connect to."
                          maxLength: 253
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must be a host name or a unicast IP address"
                            rule: "isIP(self) ? !ip(self).isUnspecified() && !['224.0.0.0/4',\
                              \ 'ff00::/8'].exists(r, cidr(r).containsIP(self)) :\
                              \ !self.matches('^[0-9.]+$') && self.matches('^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?([.][A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*$')"
                        port:
                          description: "The port number, from 1 to 65535."
                          maximum: 65535.0
                          minimum: 1.0
                          type: "integer"
                      required:
                      - "port"
                      type: "object"
                    timeout:
                      description: "The time limit for one run, from 10ms to 1m. For\
                        \ http and tcp checks, the timeout must not exceed interval.\
                        \ The default is 10s for listening and process checks. For\
                        \ other checks, the default is 500ms or interval, whichever\
                        \ is shorter."
                      maxLength: 16
                      type: "string"
                      x-kubernetes-validations:
                      - message: "must be a duration from 10ms to 1m, such as 500ms,\
                          \ 2s or 1m"
                        rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                          \ && duration(self) >= duration('10ms') && duration(self)\
                          \ <= duration('1m')"
                    weight:
                      description: "A number from -1000 to -1 that is added to a node's\
                        \ priority while the check fails on that node. If no weight\
                        \ is set, a node with a failing check cannot hold the virtual\
                        \ IP."
                      maximum: -1.0
                      minimum: -1000.0
                      type: "integer"
                  required:
                  - "name"
                  type: "object"
                  x-kubernetes-validations:
                  - message: "must have exactly one of http, tcp, exec, listening\
                      \ and process"
                    messageExpression: "\"the check '\" + self.name + \"' must have\
                      \ exactly one of http, tcp, exec, listening and process\""
                    rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.listening),\
                      \ has(self.process)].exists_one(kind, kind)"
                  - fieldPath: ".timeout"
                    message: "must not be longer than interval"
                    messageExpression: "\"is \" + self.timeout + \", but must not\
                      \ be longer than the interval of \" + self.interval"
                    rule: "!has(self.timeout) || !(has(self.http) || has(self.tcp))\
                      \ || !self.timeout.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                      \ || !self.interval.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                      \ || duration(self.timeout) <= duration(self.interval)"
                  - fieldPath: ".retryInterval"
                    message: "must not be longer than interval"
                    rule: "!has(self.retryInterval) || !self.retryInterval.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                      \ || !self.interval.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                      \ || duration(self.retryInterval) <= duration(self.interval)"
                  - fieldPath: ".weight"
                    message: "a role check cannot have a weight"
                    rule: "!(has(self.role) && self.role && has(self.weight))"
                maxItems: 16
                type: "array"
                x-kubernetes-list-map-keys:
                - "name"
                x-kubernetes-list-type: "map"
                x-kubernetes-validations:
                - message: "the certificates in all 'ca' fields must be at most 48\
                    \ KiB in total"
                  rule: "self.map(c, has(c.http) && has(c.http.tls) && has(c.http.tls.ca)\
                    \ ? c.http.tls.ca.size() : 0).sum() <= 49152"
                - message: "only one check can stand for a role"
                  rule: "self.filter(c, has(c.role) && c.role).size() <= 1"
              ifNoneHealthy:
                default: "Release"
                description: "What happens when the health checks fail on every node.\
                  \ Release: no node holds the virtual IP. Stay: the virtual IP stays\
                  \ on its current holder."
                enum:
                - "Release"
                - "Stay"
                type: "string"
              interface:
                description: "The name of the interface to bind the addresses to.\
                  \ The wildcards * and ? are allowed. Default: the interface that\
                  \ each node's agent is configured to use."
                maxLength: 15
                minLength: 1
                type: "string"
                x-kubernetes-validations:
                - message: "must be a Linux interface name of 1 to 15 characters without\
                    \ '/', ':' or spaces; the wildcards '*' and '?' are allowed"
                  rule: "self.matches('^[!-.0-9;-~]+$') && self != '.' && self !=\
                    \ '..'"
              interfaceBySubnet:
                default: false
                description: "If true, each node uses the interface that has an address\
                  \ in the virtual IP's subnet."
                type: "boolean"
              lockDelay:
                default: "1s"
                description: "How long a node stays ineligible after it fails to serve\
                  \ the virtual IP, up to 1h."
                maxLength: 16
                type: "string"
                x-kubernetes-validations:
                - message: "must be a duration from 0s to 1h, such as 500ms, 2s or\
                    \ 1m"
                  rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                    \ && duration(self) >= duration('0s') && duration(self) <= duration('1h')"
              nodeExpressions:
                description: "Additional requirements on node labels. A node must\
                  \ meet all requirements to hold the virtual IP."
                items:
                  properties:
                    key:
                      description: "The key of the node label."
                      maxLength: 317
                      type: "string"
                      x-kubernetes-validations:
                      - message: "must be a label key, such as zone or example.com/zone,\
                          \ made of letters, digits, '-', '_' and '.'"
                        rule: "!format.qualifiedName().validate(self).hasValue()"
                    operator:
                      description: "How the label is matched. In: the label has one\
                        \ of the values. NotIn: the label is missing or has none of\
                        \ the values. Exists: the label is present. DoesNotExist:\
                        \ the label is missing."
                      enum:
                      - "DoesNotExist"
                      - "Exists"
                      - "In"
                      - "NotIn"
                      type: "string"
                    values:
                      description: "The label values to match. Only for the operators\
                        \ In and NotIn."
                      items:
                        maxLength: 63
                        type: "string"
                      maxItems: 16
                      type: "array"
                      x-kubernetes-list-type: "atomic"
                  required:
                  - "key"
                  - "operator"
                  type: "object"
                  x-kubernetes-validations:
                  - fieldPath: ".values"
                    message: "is required for the operators In and NotIn, and is not\
                      \ allowed for the other operators"
                    rule: "(self.operator in ['In', 'NotIn']) == (has(self.values)\
                      \ && self.values.size() > 0)"
                maxItems: 16
                type: "array"
                x-kubernetes-list-type: "atomic"
              nodeSelector:
                additionalProperties:
                  maxLength: 63
                  type: "string"
                description: "The labels that a node must have to hold the virtual\
                  \ IP."
                maxProperties: 16
                type: "object"
                x-kubernetes-validations:
                - message: "each key must be a label key, such as zone or example.com/zone;\
                    \ use letters, digits, '-', '_' and '.', and start and end with\
                    \ a letter or digit"
                  rule: "self.all(k, !format.qualifiedName().validate(k).hasValue())"
                - message: "each value must be a label value of up to 63 letters,\
                    \ digits, '-', '_' and '.', and must start and end with a letter\
                    \ or digit"
                  rule: "self.all(k, !format.labelValue().validate(self[k]).hasValue())"
              onQuorumLoss:
                default: "Release"
                description: "What the holder does when it loses the quorum. Release:\
                  \ the holder removes the virtual IP. Keep: the holder continues\
                  \ to serve the virtual IP. WARNING: with Keep, two nodes may serve\
                  \ the virtual IP at the same time."
                enum:
                - "Keep"
                - "Release"
                type: "string"
              paused:
                default: false
                description: "If true, the virtual IP stays on its current holder\
                  \ and is not assigned to any other node."
                type: "boolean"
              ports:
                description: "The ports that other machines may reach at the addresses,\
                  \ such as 443/TCP or 53/UDP. All other ports are blocked. By default,\
                  \ all ports are reachable."
                items:
                  maxLength: 10
                  type: "string"
                maxItems: 256
                type: "array"
                x-kubernetes-list-type: "atomic"
                x-kubernetes-validations:
                - message: "each entry must be a port and a protocol, such as 443/TCP\
                    \ or 53/UDP"
                  rule: "self.all(p, p.matches('^[1-9][0-9]{0,4}/(TCP|UDP|SCTP)$')\
                    \ && int(p.split('/')[0]) <= 65535)"
              preemption:
                default:
                  policy: "Never"
                description: "Whether the virtual IP moves from a healthy holder to\
                  \ a more preferred node."
                properties:
                  delay:
                    description: "How long the preferred node must be available before\
                      \ the virtual IP moves, from 100ms to 24h. Required for the\
                      \ policy Delayed, and not allowed for other policies."
                    maxLength: 16
                    type: "string"
                    x-kubernetes-validations:
                    - message: "must be a duration from 100ms to 24h, such as 500ms,\
                        \ 2s or 1m"
                      rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                        \ && duration(self) >= duration('100ms') && duration(self)\
                        \ <= duration('24h')"
                  policy:
                    default: "Never"
                    description: "When the virtual IP moves to a preferred node. Never:\
                      \ the virtual IP stays on its holder. Always: the virtual IP\
                      \ moves immediately. Delayed: the virtual IP moves after the\
                      \ preferred node has been available for the whole delay."
                    enum:
                    - "Always"
                    - "Delayed"
                    - "Never"
                    type: "string"
                type: "object"
                x-kubernetes-validations:
                - fieldPath: ".delay"
                  message: "'delay' is missing: the policy Delayed requires a delay,\
                    \ such as 30s"
                  reason: "FieldValueRequired"
                  rule: "self.policy != 'Delayed' || has(self.delay)"
                - fieldPath: ".delay"
                  message: "'delay' is only allowed with the policy Delayed"
                  reason: "FieldValueForbidden"
                  rule: "self.policy == 'Delayed' || !has(self.delay)"
              preferredNodes:
                description: "The names of the preferred nodes, starting with the\
                  \ most preferred. Unlisted nodes have the lowest preference."
                items:
                  maxLength: 253
                  type: "string"
                maxItems: 50
                type: "array"
                x-kubernetes-list-type: "atomic"
                x-kubernetes-validations:
                - message: "each entry must be a node name, made of lower-case letters,\
                    \ digits, '-' and '.'"
                  messageExpression: "\"'\" + self.filter(n, format.dns1123Subdomain().validate(n).hasValue())[0]\
                    \ + \"' is not a node name: use only lower-case letters, digits,\
                    \ '-' and '.'\""
                  rule: "self.all(n, !format.dns1123Subdomain().validate(n).hasValue())"
                - message: "must not contain the same node twice"
                  messageExpression: "\"'\" + self.filter(n, !self.exists_one(m, m\
                    \ == n))[0] + \"' is listed twice\""
                  rule: "self.all(n, self.exists_one(m, m == n))"
            required:
            - "addresses"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".interfaceBySubnet"
              message: "cannot be used with 'interface': remove one of the two fields"
              reason: "FieldValueForbidden"
              rule: "!(has(self.interface) && self.interfaceBySubnet)"
          status:
            default:
              conditions:
              - lastTransitionTime: "1970-01-01T00:00:00Z"
                message: "no operator has processed this resource yet. If that lasts,\
                  \ run: kubectl describe deployments,pods -A -l app.kubernetes.io/name=quorum-vip,app.kubernetes.io/component=operator"
                reason: "Pending"
                status: "Unknown"
                type: "Ready"
            description: "The observed state of the virtual IP. Values that cannot\
              \ currently be confirmed are omitted."
            properties:
              addressSummary:
                description: "The addresses as one line of text, for the ADDRESS column\
                  \ of kubectl get."
                type: "string"
              addresses:
                description: "The addresses in the definition that the agents currently\
                  \ use."
                items:
                  type: "string"
                type: "array"
                x-kubernetes-list-type: "atomic"
              conditions:
                description: "The conditions of the virtual IP: Accepted, Programmed,\
                  \ Ready, QuorumAvailable, HolderHealthy, AddressConflict, FaultTolerant\
                  \ and Healthy."
                items:
                  description: "One aspect of the virtual IP's state."
                  properties:
                    lastTransitionTime:
                      format: "date-time"
                      type: "string"
                    message:
                      maxLength: 32768
                      type: "string"
                    observedGeneration:
                      minimum: 0.0
                      type: "integer"
                    reason:
                      maxLength: 1024
                      minLength: 1
                      pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"
                      type: "string"
                    status:
                      enum:
                      - "True"
                      - "False"
                      - "Unknown"
                      type: "string"
                    type:
                      maxLength: 316
                      type: "string"
                  required:
                  - "lastTransitionTime"
                  - "message"
                  - "reason"
                  - "status"
                  - "type"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "type"
                x-kubernetes-list-type: "map"
              eligibleNodes:
                description: "The nodes that are currently eligible to hold the virtual\
                  \ IP."
                items:
                  type: "string"
                type: "array"
                x-kubernetes-list-type: "atomic"
              holder:
                description: "The node that holds the virtual IP, as confirmed by\
                  \ a quorum. Absent if there is no holder or the holder cannot be\
                  \ confirmed."
                properties:
                  interface:
                    description: "The interface to which the virtual IP is bound.\
                      \ Several are separated by commas."
                    type: "string"
                  mac:
                    description: "The MAC address of the interface."
                    type: "string"
                  node:
                    description: "The name of the node."
                    type: "string"
                  since:
                    description: "The time when the holder bound the virtual IP, according\
                      \ to the holder's clock."
                    format: "date-time"
                    type: "string"
                required:
                - "node"
                type: "object"
              lastFailoverAt:
                description: "The time when the virtual IP last moved from one node\
                  \ to another. Absent if the virtual IP has never moved."
                format: "date-time"
                type: "string"
              lastSeen:
                description: "The last confirmed holder. Present only while the current\
                  \ holder cannot be confirmed."
                properties:
                  at:
                    description: "The time of the last confirmation."
                    format: "date-time"
                    type: "string"
                  node:
                    description: "The node that was last confirmed as the holder."
                    type: "string"
                required:
                - "node"
                type: "object"
              lastTransition:
                description: "The most recent change of holder."
                properties:
                  announcedAt:
                    description: "The time when the new holder sent its first announcement."
                    format: "date-time"
                    type: "string"
                  boundAt:
                    description: "The time when the new holder bound the address to\
                      \ its interface."
                    format: "date-time"
                    type: "string"
                  clientOutageMillis:
                    description: "The outage for clients in milliseconds, which is\
                      \ durationMillis plus the detection time. Absent if the outage\
                      \ is unknown."
                    type: "integer"
                  detectedAt:
                    description: "The time when the cause of the change was detected."
                    format: "date-time"
                    type: "string"
                  durationMillis:
                    description: "The time in milliseconds from detecting the cause\
                      \ to the first announcement. If no announcement could be sent,\
                      \ the time ends when the address was bound."
                    type: "integer"
                  from:
                    description: "The previous holder. Absent if there was no holder."
                    type: "string"
                  reason:
                    description: "The reason for the change, such as SESSION_EXPIRED."
                    type: "string"
                  to:
                    description: "The new holder. Absent if there is no new holder."
                    type: "string"
                type: "object"
              nodes:
                description: "Each node's eligibility to hold the virtual IP."
                items:
                  properties:
                    eligible:
                      description: "Whether the node is currently eligible to hold\
                        \ the virtual IP."
                      type: "boolean"
                    name:
                      description: "The name of the node."
                      type: "string"
                    reasons:
                      description: "The reasons why the node is not eligible, such\
                        \ as Drained."
                      items:
                        type: "string"
                      type: "array"
                      x-kubernetes-list-type: "atomic"
                    seenMac:
                      description: "The MAC address that replied when this node last\
                        \ probed the virtual IP."
                      type: "string"
                  required:
                  - "name"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "name"
                x-kubernetes-list-type: "map"
              observedGeneration:
                description: "The metadata.generation that this status describes."
                type: "integer"
              quorum:
                description: "The voting members, and the number of failures that\
                  \ the cluster can survive. Absent while there is no quorum."
                properties:
                  spares:
                    description: "The names of the non-voting members. At most 100\
                      \ are listed."
                    items:
                      type: "string"
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                  survivesFailures:
                    description: "The number of further node failures that the cluster\
                      \ can survive."
                    type: "integer"
                  voters:
                    description: "The names of the voting members."
                    items:
                      type: "string"
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                type: "object"
              revision:
                description: "The revision of the virtual IP's definition that the\
                  \ agents currently use."
                type: "integer"
              transitions:
                description: "The number of times that the virtual IP has been assigned\
                  \ to a node."
                type: "integer"
            type: "object"
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - message: "metadata.name must be 1 to 63 lower-case letters, digits and hyphens,\
            \ and must not start or end with a hyphen"
          rule: "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([a-z0-9-]*[a-z0-9])?$')"
    served: true
    storage: true
    subresources:
      status: {}
---
# Source: quorum-vip/templates/agent-rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorum-vip-agent
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: agent
    app.kubernetes.io/version: "0.6.0"
rules:
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: [kube-system]
    verbs: [get]
---
# Source: quorum-vip/templates/operator-rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorum-vip-operator
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.6.0"
rules:
  # The virtual IPs: what is wanted is read, the finalizer is put on and taken off; those of Services are made and deleted.
  - apiGroups: [quorumvip.io]
    resources: [virtualips]
    verbs: [get, list, watch, create, update, patch, delete]
  # Addresses for Services of type LoadBalancer.
  - apiGroups: [quorumvip.io]
    resources: [virtualippools]
    verbs: [list, watch]
  - apiGroups: [quorumvip.io]
    resources: [virtualippools/status]
    verbs: [update]
  # Those Services: the finalizer is put on and taken off, and the addresses are written into the status.
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list, watch, patch]
  - apiGroups: [""]
    resources: [services/status]
    verbs: [patch]
  # Pools select namespaces by their labels.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [list, watch]
  # Where the Pods are that leave with their Service's address.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, watch]
  # Events of a Service are in its namespace, those of objects without one in `default`.
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create]
  # Labels, addresses and Pod networks of nodes, and whether a node is gone. Nodes whose agent is a static Pod are labelled.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch, patch]
---
# Source: quorum-vip/templates/operator-rbac.yaml
# Outlasts helm uninstall, as the service account does: the operator is stopped after its other rights are gone, and then sets
# the status of all VirtualIPs to Unknown.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorum-vip-operator-status-quorum-vip
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.6.0"
  annotations:
    helm.sh/resource-policy: keep
rules:
  - apiGroups: [quorumvip.io]
    resources: [virtualips/status]
    verbs: [patch]
---
# Source: quorum-vip/templates/reader-rbac.yaml
# Bind this role with a ClusterRoleBinding. It is not aggregated to `view`, because health checks may contain credentials.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorum-vip-reader
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: reader
    app.kubernetes.io/version: "0.6.0"
rules:
  - apiGroups: [quorumvip.io]
    resources: [virtualips, virtualippools]
    verbs: [get, list, watch]
---
# Source: quorum-vip/templates/agent-rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorum-vip-agent
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: agent
    app.kubernetes.io/version: "0.6.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: quorum-vip-agent
subjects:
  - kind: ServiceAccount
    name: quorum-vip-agent
    namespace: quorum-vip
---
# Source: quorum-vip/templates/operator-rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorum-vip-operator
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.6.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: quorum-vip-operator
subjects:
  - kind: ServiceAccount
    name: quorum-vip-operator
    namespace: quorum-vip
---
# Source: quorum-vip/templates/operator-rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorum-vip-operator-status-quorum-vip
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.6.0"
  annotations:
    helm.sh/resource-policy: keep
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: quorum-vip-operator-status-quorum-vip
subjects:
  - kind: ServiceAccount
    name: quorum-vip-operator
    namespace: quorum-vip
---
# Source: quorum-vip/templates/agent-rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorum-vip-agent
  namespace: quorum-vip
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: agent
    app.kubernetes.io/version: "0.6.0"
rules:
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [quorum-vip-cluster]
    verbs: [get]
---
# Source: quorum-vip/templates/operator-rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorum-vip-operator
  namespace: quorum-vip
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.6.0"
rules:
  # Where the agents are.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch]
  # Why agent Pods are missing or do not start.
  - apiGroups: [apps]
    resources: [daemonsets]
    verbs: [list]
  - apiGroups: [""]
    resources: [events]
    verbs: [list]
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: ["quorum-vip"]
    verbs: [get]
  # Which agents found the cluster, said once.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [create]
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [quorum-vip-cluster]
    verbs: [get, patch]
  # The agents' secret and the certificates. Only copies of a control plane's credentials are updated.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: ["quorum-vip-cluster","quorum-vip-agent-tls","quorum-vip-operator-tls"]
    verbs: [get, update]
  # Leader election.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [quorum-vip-operator]
    verbs: [get, patch]
---
# Source: quorum-vip/templates/operator-rbac.yaml
# Agents of control planes are static Pods, in kube-system.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorum-vip-operator
  namespace: kube-system
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.6.0"
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch]
  # Their secret and certificates, which the other agents need too.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [quorum-vip-control-plane]
    verbs: [get]
---
# Source: quorum-vip/templates/agent-rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorum-vip-agent
  namespace: quorum-vip
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: agent
    app.kubernetes.io/version: "0.6.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: quorum-vip-agent
subjects:
  - kind: ServiceAccount
    name: quorum-vip-agent
    namespace: quorum-vip
---
# Source: quorum-vip/templates/operator-rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorum-vip-operator
  namespace: quorum-vip
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.6.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: quorum-vip-operator
subjects:
  - kind: ServiceAccount
    name: quorum-vip-operator
    namespace: quorum-vip
---
# Source: quorum-vip/templates/operator-rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorum-vip-operator
  namespace: kube-system
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.6.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: quorum-vip-operator
subjects:
  - kind: ServiceAccount
    name: quorum-vip-operator
    namespace: quorum-vip
---
# Source: quorum-vip/templates/agent-daemonset.yaml
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: quorum-vip-agent
  namespace: quorum-vip
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: agent
    app.kubernetes.io/version: "0.6.0"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: quorum-vip
      app.kubernetes.io/instance: quorum-vip
      app.kubernetes.io/component: agent
  minReadySeconds: 10
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/name: quorum-vip
        app.kubernetes.io/instance: quorum-vip
        app.kubernetes.io/component: agent
        app.kubernetes.io/version: "0.6.0"
      annotations:
        kubectl.kubernetes.io/default-container: agent
    spec:
      # It binds addresses to the node's interfaces.
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      serviceAccountName: quorum-vip-agent
      # The init container reads two objects. The agent's token is for health checks of the API server.
      automountServiceAccountToken: false
      enableServiceLinks: false
      priorityClassName: system-node-critical
      terminationGracePeriodSeconds: 45
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - operator: Exists
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: quorumvip.io/static-pod
                operator: DoesNotExist
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        # So that the agent can read its Secrets.
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        # Sets aside the data of another Kubernetes cluster, and makes the agent the directory's owner.
        - name: data-directory
          image: ghcr.io/quorum-vip/quorum-vip:0.6.0
          imagePullPolicy: IfNotPresent
          command: [/opt/quorumvip/bin/quorumvip-operator, prepare-data, --data-dir, /var/lib/quorumvip, --namespace, "quorum-vip"]
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            runAsNonRoot: false
            runAsUser: 0
            runAsGroup: 0
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
              add: [CHOWN, DAC_OVERRIDE]
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 250m
              memory: 160Mi
          volumeMounts:
            - name: data
              mountPath: /var/lib/quorumvip
            - name: api-access
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
      containers:
        - name: agent
          image: ghcr.io/quorum-vip/quorum-vip:0.6.0
          imagePullPolicy: IfNotPresent
          args: [start]
          # The operator shows the last line in the status of each VirtualIP that the failure affects.
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            - name: HOST_IP
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: status.hostIP
            - name: QUORUMVIP_NODE_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: spec.nodeName
            - name: QUORUMVIP_DATA_DIR
              value: /var/lib/quorumvip
            - name: QUORUMVIP_BIND_CLUSTER
              value: "$(HOST_IP):8800"
            - name: QUORUMVIP_BIND_HTTP
              value: "$(HOST_IP):9900"
            # For the commands that are run in this container.
            - name: QUORUMVIP_HTTP
              value: "$(HOST_IP):9900"
            - name: QUORUMVIP_IFACE
              value: "auto"
            # The operator says who founds the cluster and who joins it.
            - name: QUORUMVIP_AWAIT_FOUNDING
              value: "true"
            - name: QUORUMVIP_DOWNGRADE_WINDOW
              value: "24h"
            - name: QUORUMVIP_MAX_VOTERS
              value: "5"
            - name: QUORUMVIP_ZONE_LABEL
              value: "topology.kubernetes.io/zone"
            - name: QUORUMVIP_FAILOVER_PROFILE
              value: balanced
            - name: QUORUMVIP_KERNEL_FENCE
              value: "auto"
            - name: QUORUMVIP_ALLOW_EXEC_CHECKS
              value: "false"
            - name: QUORUMVIP_CLUSTER_SECRET_FILE
              value: /etc/quorumvip/cluster/secret
            - name: QUORUMVIP_TLS_CERT_FILE
              value: /etc/quorumvip/tls/tls.crt
            - name: QUORUMVIP_TLS_KEY_FILE
              value: /etc/quorumvip/tls/tls.key
            - name: QUORUMVIP_TLS_CA_FILE
              value: /etc/quorumvip/tls/ca.crt
            - name: QUORUMVIP_LOG_FORMAT
              value: json
            - name: QUORUMVIP_LOG_LEVEL
              value: info
          lifecycle:
            preStop:
              # API server, controllers and kubelet are busy when a Pod has just been deleted. A second later a handover has the
              # processors to itself.
              sleep:
                seconds: 1
          ports:
            - name: cluster
              containerPort: 8800
              hostPort: 8800
              protocol: TCP
            - name: lease
              containerPort: 8800
              hostPort: 8800
              protocol: UDP
            - name: rest
              containerPort: 9900
              hostPort: 9900
              protocol: TCP
          startupProbe:
            httpGet:
              path: /livez
              port: rest
              scheme: HTTPS
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /livez
              port: rest
              scheme: HTTPS
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: rest
              scheme: HTTPS
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 3
          securityContext:
            readOnlyRootFilesystem: true
            # A process that is not root gains its two capabilities by executing a file that has them, which this would forbid.
            allowPrivilegeEscalation: true
            capabilities:
              drop: [ALL]
              add: [NET_ADMIN, NET_RAW]
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 250m
              memory: 160Mi
          volumeMounts:
            - name: data
              mountPath: /var/lib/quorumvip
            - name: health-check
              mountPath: /var/run/secrets/quorumvip.io/api-server
              readOnly: true
            - name: cluster-secret
              mountPath: /etc/quorumvip/cluster
              readOnly: true
            - name: tls
              mountPath: /etc/quorumvip/tls
              readOnly: true
            # For programs that the agent runs.
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: data
          hostPath:
            path: /var/lib/quorumvip
            type: DirectoryOrCreate
        - name: api-access
          projected:
            sources:
              - serviceAccountToken:
                  path: token
                  expirationSeconds: 3600
              - configMap:
                  name: kube-root-ca.crt
        - name: health-check
          projected:
            sources:
              # Valid for a year, because a kubelet may need the virtual IP to renew it. It ends with the Pod.
              - serviceAccountToken:
                  path: token
                  expirationSeconds: 31536000
        - name: cluster-secret
          secret:
            secretName: quorum-vip-cluster
            defaultMode: 0440
            items:
              - key: secret
                path: secret
        - name: tls
          secret:
            secretName: quorum-vip-agent-tls
            defaultMode: 0440
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
---
# Source: quorum-vip/templates/operator-deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: quorum-vip-operator
  namespace: quorum-vip
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.6.0"
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: quorum-vip
      app.kubernetes.io/instance: quorum-vip
      app.kubernetes.io/component: operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: quorum-vip
        app.kubernetes.io/instance: quorum-vip
        app.kubernetes.io/component: operator
        app.kubernetes.io/version: "0.6.0"
    spec:
      serviceAccountName: quorum-vip-operator
      automountServiceAccountToken: true
      enableServiceLinks: false
      priorityClassName: system-cluster-critical
      terminationGracePeriodSeconds: 20
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - effect: NoSchedule
          key: node-role.kubernetes.io/control-plane
          operator: Exists
        - key: CriticalAddonsOnly
          operator: Exists
        - key: node-role.kubernetes.io/etcd
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 30
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 30
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: quorum-vip
                    app.kubernetes.io/instance: quorum-vip
                    app.kubernetes.io/component: operator
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: ghcr.io/quorum-vip/quorum-vip:0.6.0
          imagePullPolicy: IfNotPresent
          command: [/opt/quorumvip/bin/quorumvip-operator]
          env:
            - name: QUORUMVIP_OPERATOR_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
            - name: QUORUMVIP_OPERATOR_IDENTITY
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            - name: QUORUMVIP_OPERATOR_AGENT_SELECTOR
              value: "app.kubernetes.io/name=quorum-vip,app.kubernetes.io/component=agent"
            - name: QUORUMVIP_OPERATOR_TLS_CERT_FILE
              value: /etc/quorumvip/tls/tls.crt
            - name: QUORUMVIP_OPERATOR_TLS_KEY_FILE
              value: /etc/quorumvip/tls/tls.key
            - name: QUORUMVIP_OPERATOR_TLS_CA_FILE
              value: /etc/quorumvip/tls/ca.crt
            - name: QUORUMVIP_OPERATOR_SERVICES_WITHOUT_CLASS
              value: "false"
            - name: QUORUMVIP_OPERATOR_HONOUR_EXCLUDE_LABEL
              value: "true"
            - name: QUORUMVIP_OPERATOR_SERVICE_PORTS_ONLY
              value: "true"
            - name: QUORUMVIP_OPERATOR_MAKE_CLUSTER_SECRET
              value: quorum-vip-cluster
            - name: QUORUMVIP_OPERATOR_MAKE_AGENT_TLS
              value: quorum-vip-agent-tls
            - name: QUORUMVIP_OPERATOR_MAKE_OPERATOR_TLS
              value: quorum-vip-operator-tls
            - name: QUORUMVIP_OPERATOR_TLS_VALIDITY_DAYS
              value: "3650"
            - name: QUORUMVIP_OPERATOR_HTTP_PORT
              value: "8080"
            - name: QUORUMVIP_OPERATOR_LEADER_ELECTION
              value: "true"
            - name: QUORUMVIP_OPERATOR_FOUNDERS
              value: "3"
            - name: QUORUMVIP_OPERATOR_ZONE_LABEL
              value: "topology.kubernetes.io/zone"
            - name: QUORUMVIP_OPERATOR_AGENT_HTTP_PORT
              value: "9900"
            - name: QUORUMVIP_OPERATOR_LOG_FORMAT
              value: json
            - name: QUORUMVIP_OPERATOR_LOG_LEVEL
              value: info
          ports:
            - name: http
              containerPort: 8080
              protocol: TCP
          startupProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 5
            timeoutSeconds: 2
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          resources:
            limits:
              memory: 320Mi
            requests:
              cpu: 20m
              memory: 160Mi
          volumeMounts:
            - name: tls
              mountPath: /etc/quorumvip/tls
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tls
          secret:
            secretName: quorum-vip-operator-tls
            defaultMode: 0440
            # Its first replica makes it.
            optional: true
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
---
# Source: quorum-vip/templates/uninstall-guard.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorum-vip-uninstall
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: uninstall-guard
    app.kubernetes.io/version: "0.6.0"
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: quorumvip.io/v1alpha1
    kind: VirtualIP
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: ["", apiextensions.k8s.io, apps, rbac.authorization.k8s.io]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [namespaces, serviceaccounts, customresourcedefinitions, daemonsets, deployments, clusterroles, clusterrolebindings, roles, rolebindings]
        scope: "*"
  validations:
    - expression: "!('quorumvip.io/off-the-wire' in params.metadata.?finalizers.orValue([]))"
      messageExpression: >-
        'the VirtualIP ' + params.metadata.name + ' still exists. Delete or migrate the Services that use quorum-vip, run "kubectl
        delete virtualips --all", and then repeat this command. To keep quorum-vip after "kubectl delete -f", apply the file again'
      reason: Forbidden
---
# Source: quorum-vip/templates/uninstall-guard.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorum-vip-uninstall
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: uninstall-guard
    app.kubernetes.io/version: "0.6.0"
spec:
  policyName: quorum-vip-uninstall
  validationActions: [Deny]
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values: ["quorum-vip"]
        - key: app.kubernetes.io/component
          operator: NotIn
          values: [reader]
---
# Source: quorum-vip/templates/uninstall-guard.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorum-vip-uninstall-namespace
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/instance: quorum-vip
    app.kubernetes.io/component: uninstall-guard
    app.kubernetes.io/version: "0.6.0"
spec:
  policyName: quorum-vip-uninstall
  validationActions: [Deny]
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values: ["quorum-vip"]
        - key: app.kubernetes.io/component
          operator: NotIn
          values: [reader]
