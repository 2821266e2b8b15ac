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
