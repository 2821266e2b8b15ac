# Generated from the Java types in crds/ (docs/adr/0019-the-virtualip-resource.md). Change those instead.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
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
      priority: 0
      type: "string"
    - jsonPath: ".status.holder.node"
      name: "HOLDER"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type=='Ready')].status"
      name: "READY"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type=='QuorumAvailable')].status"
      name: "QUORUM"
      priority: 0
      type: "string"
    - jsonPath: ".status.lastFailoverAt"
      name: "LAST-FAILOVER"
      priority: 0
      type: "date"
    - jsonPath: ".status.quorum.survivesFailures"
      name: "SURVIVES"
      priority: 0
      type: "integer"
    - jsonPath: ".metadata.creationTimestamp"
      name: "AGE"
      priority: 0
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
        description: "A virtual IP that is on exactly one of the cluster's nodes."
        properties:
          spec:
            description: "The virtual IP that you want."
            properties:
              addresses:
                description: "One to 64 addresses, each with its prefix, such as 192.0.2.5/24\
                  \ or 2001:db8::5/64. They are always on the same node. More than\
                  \ 8 need agents of 0.3.0."
                items:
                  maxLength: 49
                  type: "string"
                maxItems: 64
                minItems: 1
                type: "array"
                x-kubernetes-list-type: "atomic"
                x-kubernetes-validations:
                - message: "each must be ADDRESS/PREFIX, such as 192.0.2.5/24 or 2001:db8::5/64"
                  messageExpression: "\"'\" + self.filter(a, !isCIDR(a))[0] + \"'\
                    \ is not ADDRESS/PREFIX, such as 192.0.2.5/24 or 2001:db8::5/64\""
                  rule: "self.all(a, isCIDR(a))"
                - message: "each prefix must be 1 or more"
                  messageExpression: "\"'\" + self.filter(a, isCIDR(a) && (cidr(a).prefixLength()\
                    \ == 0))[0] + \"' has the prefix 0; it must be 1 or more\""
                  rule: "self.all(a, !isCIDR(a) || !(cidr(a).prefixLength() == 0))"
                - message: "each must be a valid host address"
                  messageExpression: "\"'\" + self.filter(a, isCIDR(a) && (['0.0.0.0/8',\
                    \ '127.0.0.0/8', '169.254.0.0/16', '224.0.0.0/3', '::/96', 'ff00::/8'].exists(r,\
                    \ cidr(r).containsIP(cidr(a).ip()))))[0] + \"' is not a valid\
                    \ host address: it is unspecified, loopback, multicast, reserved,\
                    \ or an IPv4 link-local address\""
                  rule: "self.all(a, !isCIDR(a) || !(['0.0.0.0/8', '127.0.0.0/8',\
                    \ '169.254.0.0/16', '224.0.0.0/3', '::/96', 'ff00::/8'].exists(r,\
                    \ cidr(r).containsIP(cidr(a).ip()))))"
                - message: "none may be a network address"
                  messageExpression: "\"'\" + self.filter(a, isCIDR(a) && (cidr(a).prefixLength()\
                    \ < (cidr(a).ip().family() == 4 ? 31 : 127) && cidr(a).masked().ip()\
                    \ == cidr(a).ip()))[0] + \"' is the network address; use a host\
                    \ address\""
                  rule: "self.all(a, !isCIDR(a) || !(cidr(a).prefixLength() < (cidr(a).ip().family()\
                    \ == 4 ? 31 : 127) && cidr(a).masked().ip() == cidr(a).ip()))"
                - message: "none may be a broadcast address"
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
                - message: "none may be given twice"
                  messageExpression: "\"'\" + self.filter(a, !self.exists_one(b, (a\
                    \ == b || (isCIDR(a) && isCIDR(b) && cidr(a).ip() == cidr(b).ip()))))[0]\
                    \ + \"' is given twice\""
                  rule: "self.all(a, self.exists_one(b, (a == b || (isCIDR(a) && isCIDR(b)\
                    \ && cidr(a).ip() == cidr(b).ip()))))"
              advertise:
                description: "How traffic is drawn to the holder. Layer2: by ARP.\
                  \ Route: by a route that a routing daemon announces. Provider: by\
                  \ a program that calls a cloud's API. Default: Layer2."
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
                description: "How the holder announces the virtual IP, by gratuitous\
                  \ ARP or neighbor advertisements."
                properties:
                  count:
                    default: 5
                    description: "Number of announcements right after a move, 1 to\
                      \ 20."
                    maximum: 20.0
                    minimum: 1.0
                    type: "integer"
                  interval:
                    default: "100ms"
                    description: "Time between two of these, 10ms to 10s."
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
                    description: "Time between two announcements from then on, 1s\
                      \ to 1h."
                    maxLength: 16
                    type: "string"
                    x-kubernetes-validations:
                    - message: "must be a duration from 1s to 1h, such as 500ms, 2s\
                        \ or 1m"
                      rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                        \ && duration(self) >= duration('1s') && duration(self) <=\
                        \ duration('1h')"
                type: "object"
              conflictPolicy:
                default: "Refuse"
                description: "What to do when another machine already has one of the\
                  \ addresses. Refuse: do not take the address. Report: take it and\
                  \ report the conflict."
                enum:
                - "Refuse"
                - "Report"
                type: "string"
              connections:
                description: "What happens to open TCP connections when the virtual\
                  \ IP moves. Reset: they are reset on both ends. Keep: they are left\
                  \ to time out. Default: Reset."
                enum:
                - "Keep"
                - "Reset"
                type: "string"
              egress:
                description: "Forwarded traffic that the holder source-NATs to the\
                  \ virtual IP. Default: none."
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
                    - message: "each must be an address or a network, such as 10.244.1.7\
                        \ or 10.244.0.0/16"
                      rule: "self.all(n, isIP(n) || (isCIDR(n) && cidr(n).masked().ip()\
                        \ == cidr(n).ip()))"
                  from:
                    description: "The senders: addresses such as 10.244.1.7, and networks\
                      \ such as 10.88.0.0/24."
                    items:
                      maxLength: 43
                      type: "string"
                    maxItems: 1000
                    minItems: 1
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                    x-kubernetes-validations:
                    - message: "each must be an address or a network, such as 10.244.1.7\
                        \ or 10.244.0.0/16"
                      rule: "self.all(n, isIP(n) || (isCIDR(n) && cidr(n).masked().ip()\
                        \ == cidr(n).ip()))"
                required:
                - "from"
                type: "object"
              failover:
                description: "The failover timing that the virtual IP needs. It does\
                  \ not change the agents' timing: if they run another one, the virtual\
                  \ IP is not accepted. Default: any timing."
                properties:
                  leaseDuration:
                    description: "How long a lease lasts, 100ms to 30s. Needs renewInterval."
                    maxLength: 16
                    type: "string"
                    x-kubernetes-validations:
                    - message: "must be a duration from 100ms to 30s, such as 500ms,\
                        \ 2s or 1m"
                      rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                        \ && duration(self) >= duration('100ms') && duration(self)\
                        \ <= duration('30s')"
                  profile:
                    description: "Fast: a lease of 200ms, renewed every 40ms. Balanced:\
                      \ 500ms and 100ms. Conservative: 2s and 400ms. Excludes leaseDuration\
                      \ and renewInterval."
                    enum:
                    - "Balanced"
                    - "Conservative"
                    - "Fast"
                    type: "string"
                  renewInterval:
                    description: "How often the lease is renewed, 10ms to a fifth\
                      \ of leaseDuration."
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
                - message: "give either a profile, or leaseDuration and renewInterval"
                  rule: "has(self.profile) != (has(self.leaseDuration) || has(self.renewInterval))"
                - message: "leaseDuration and renewInterval go together"
                  reason: "FieldValueRequired"
                  rule: "has(self.leaseDuration) == has(self.renewInterval)"
                - fieldPath: ".renewInterval"
                  message: "must be at most a fifth of leaseDuration, so that a lease\
                    \ outlives lost renewals"
                  rule: "!has(self.leaseDuration) || !has(self.renewInterval) || !self.leaseDuration.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                    \ || !self.renewInterval.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                    \ || duration(self.renewInterval) + duration(self.renewInterval)\
                    \ + duration(self.renewInterval) + duration(self.renewInterval)\
                    \ + duration(self.renewInterval) <= duration(self.leaseDuration)"
              gateway:
                description: "The router through which the virtual IP answers clients\
                  \ outside its subnet, if the node's default route leads elsewhere:\
                  \ 192.0.2.1, or one for each address family, 192.0.2.1,fe80::1.\
                  \ Default: the node's own routes."
                maxLength: 80
                minLength: 1
                type: "string"
                x-kubernetes-validations:
                - message: "must be a router's address, such as 192.0.2.1, or an IPv4\
                    \ and an IPv6 one with a comma between them"
                  rule: "self.split(',').all(a, isIP(a)) && self.split(',').all(a,\
                    \ self.split(',').exists_one(b, ip(a).family() == ip(b).family()))"
              healthChecks:
                description: "Checks that each node runs against itself. Only a node\
                  \ on which all of them pass gets the virtual IP."
                items:
                  properties:
                    exec:
                      description: "Passes if a program exits with 0. The agents must\
                        \ allow such checks (agent.allowExecChecks in the chart)."
                      properties:
                        command:
                          description: "The program's absolute path, then its arguments."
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
                          - message: "must be at most 4096 characters together"
                            rule: "self.map(part, part.size()).sum() <= 4096"
                      required:
                      - "command"
                      type: "object"
                    failureThreshold:
                      default: 3
                      description: "How many failed runs in a row make the check fail,\
                        \ 1 to 100."
                      maximum: 100.0
                      minimum: 1.0
                      type: "integer"
                    http:
                      description: "Passes if an HTTP request is answered as expected."
                      properties:
                        body:
                          description: "A text that the first 64 KiB of the answer\
                            \ must contain."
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
                              \ with blanks between them"
                            rule: "self.all(h, self[h].matches('^([!-~]([ -~]*[!-~])?)?$'))"
                          - message: "Host is given as hostHeader, and what belongs\
                              \ to the connection cannot be set"
                            reason: "FieldValueForbidden"
                            rule: "self.all(h, !(h.lowerAscii() in ['host', 'connection',\
                              \ 'content-length', 'expect', 'keep-alive', 'te', 'trailer',\
                              \ 'transfer-encoding', 'upgrade']))"
                          - message: "a header is given twice, in upper and lower\
                              \ case"
                            rule: "self.all(h, self.exists_one(other, other.lowerAscii()\
                              \ == h.lowerAscii()))"
                          - message: "must be at most 8192 characters together"
                            rule: "self.map(h, h.size() + self[h].size()).sum() <=\
                              \ 8192"
                        host:
                          default: "127.0.0.1"
                          description: "Where to connect to, an IP address or a host\
                            \ name."
                          maxLength: 253
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must be a host name, or the IP address of one\
                              \ machine"
                            rule: "isIP(self) ? !ip(self).isUnspecified() && !['224.0.0.0/4',\
                              \ 'ff00::/8'].exists(r, cidr(r).containsIP(self)) :\
                              \ !self.matches('^[0-9.]+$') && self.matches('^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?([.][A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*$')"
                        hostHeader:
                          description: "The Host header. Default: host and port."
                          maxLength: 255
                          minLength: 1
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must be a host, with or without a port"
                            rule: "self.matches('^[A-Za-z0-9._:\\\\[\\\\]-]+$')"
                        method:
                          default: "GET"
                          description: "GET, HEAD, POST or OPTIONS. The request has\
                            \ no body."
                          enum:
                          - "GET"
                          - "HEAD"
                          - "OPTIONS"
                          - "POST"
                          type: "string"
                        path:
                          default: "/"
                          description: "The path with its query."
                          maxLength: 1024
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must begin with '/' and have visible ASCII characters\
                              \ other than '#'"
                            rule: "self.matches('^/[!-\"$-~]*$')"
                        port:
                          description: "1 to 65535."
                          maximum: 65535.0
                          minimum: 1.0
                          type: "integer"
                        scheme:
                          default: "HTTP"
                          description: "HTTP or HTTPS."
                          enum:
                          - "HTTP"
                          - "HTTPS"
                          type: "string"
                        statuses:
                          default:
                          - "200-299"
                          description: "Status codes that pass, such as \"204\" or\
                            \ the range \"200-299\"."
                          items:
                            maxLength: 7
                            type: "string"
                          maxItems: 16
                          minItems: 1
                          type: "array"
                          x-kubernetes-list-type: "atomic"
                          x-kubernetes-validations:
                          - message: "each must be a status within 200-599, such as\
                              \ 204, or a range from low to high, such as 200-299"
                            rule: "self.all(s, s.matches('^[2-5][0-9]{2}(-[2-5][0-9]{2})?$')\
                              \ && (s.size() == 3 || s.substring(0, 3) <= s.substring(4)))"
                        tls:
                          description: "How the server's certificate is verified.\
                            \ Only with scheme HTTPS."
                          properties:
                            ca:
                              description: "CA certificates to trust, in PEM. Default:\
                                \ the system's."
                              maxLength: 32768
                              type: "string"
                              x-kubernetes-validations:
                              - message: "must be certificates in PEM, which begin\
                                  \ with -----BEGIN CERTIFICATE-----"
                                rule: "self.contains('-----BEGIN CERTIFICATE-----')\
                                  \ && self.contains('-----END CERTIFICATE-----')"
                            serverName:
                              description: "The name that the certificate must have,\
                                \ also sent as SNI. Default: the check's host."
                              maxLength: 253
                              minLength: 1
                              type: "string"
                              x-kubernetes-validations:
                              - message: "must be a host name"
                                rule: "!self.matches('^[0-9.]+$') && self.matches('^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?([.][A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*$')"
                            skipVerify:
                              default: false
                              description: "If true, any certificate is accepted.\
                                \ Excludes ca."
                              type: "boolean"
                          type: "object"
                          x-kubernetes-validations:
                          - fieldPath: ".ca"
                            message: "has no effect with skipVerify"
                            reason: "FieldValueForbidden"
                            rule: "!(has(self.ca) && self.skipVerify)"
                      required:
                      - "port"
                      type: "object"
                      x-kubernetes-validations:
                      - fieldPath: ".body"
                        message: "cannot be used with HEAD, whose response has no\
                          \ body"
                        reason: "FieldValueForbidden"
                        rule: "!has(self.body) || self.method != 'HEAD'"
                      - fieldPath: ".tls"
                        message: "has no effect with the scheme HTTP: give scheme\
                          \ HTTPS"
                        reason: "FieldValueForbidden"
                        rule: "!has(self.tls) || self.scheme == 'HTTPS'"
                    interval:
                      default: "1s"
                      description: "Time from the start of one run to the start of\
                        \ the next, 100ms to 1h."
                      maxLength: 16
                      type: "string"
                      x-kubernetes-validations:
                      - message: "must be a duration from 100ms to 1h, such as 500ms,\
                          \ 2s or 1m"
                        rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                          \ && duration(self) >= duration('100ms') && duration(self)\
                          \ <= duration('1h')"
                    listening:
                      description: "Passes while a socket in the node's network listens\
                        \ on a port. To notice a dead application at once, set interval\
                        \ to 100ms and failureThreshold to 1."
                      properties:
                        address:
                          description: "The socket must be bound to this IP address\
                            \ or to all. Default: any address but a loopback address."
                          maxLength: 45
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must be the IP address of one machine"
                            rule: "isIP(self) && !ip(self).isUnspecified() && !self.matches('^(2(2[4-9]|3[0-9])[.]|[fF][fF][0-9a-fA-F]{2}:)')"
                        port:
                          description: "1 to 65535."
                          maximum: 65535.0
                          minimum: 1.0
                          type: "integer"
                        protocol:
                          default: "TCP"
                          description: "TCP or UDP."
                          enum:
                          - "TCP"
                          - "UDP"
                          type: "string"
                      required:
                      - "port"
                      type: "object"
                    name:
                      description: "A DNS label, unique in the virtual IP."
                      maxLength: 63
                      type: "string"
                      x-kubernetes-validations:
                      - message: "must be 1 to 63 lower-case letters, digits and hyphens,\
                          \ with no hyphen at the ends"
                        rule: "!format.dns1123Label().validate(self).hasValue()"
                    process:
                      description: "Passes while a process with this name runs. The\
                        \ agents must see the node's processes (agent.hostPID in the\
                        \ chart). To notice its end at once, set interval to 100ms\
                        \ and failureThreshold to 1."
                      properties:
                        name:
                          description: "The name that 'ps -e' shows. The first 15\
                            \ characters count."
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
                      description: "Time from a failed run to the next, until the\
                        \ check passes or reaches failureThreshold; from 10ms to interval."
                      maxLength: 16
                      type: "string"
                      x-kubernetes-validations:
                      - message: "must be a duration from 10ms to 1h, such as 500ms,\
                          \ 2s or 1m"
                        rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                          \ && duration(self) >= duration('10ms') && duration(self)\
                          \ <= duration('1h')"
                    startDelay:
                      default: "0s"
                      description: "Wait before the first run, up to 1h."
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
                      description: "How many successful runs in a row make the check\
                        \ pass, 1 to 100."
                      maximum: 100.0
                      minimum: 1.0
                      type: "integer"
                    tcp:
                      description: "Passes if a TCP connection can be made."
                      properties:
                        host:
                          default: "127.0.0.1"
                          description: "Where to connect to, an IP address or a host\
                            \ name."
                          maxLength: 253
                          type: "string"
                          x-kubernetes-validations:
                          - message: "must be a host name, or the IP address of one\
                              \ machine"
                            rule: "isIP(self) ? !ip(self).isUnspecified() && !['224.0.0.0/4',\
                              \ 'ff00::/8'].exists(r, cidr(r).containsIP(self)) :\
                              \ !self.matches('^[0-9.]+$') && self.matches('^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?([.][A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*$')"
                        port:
                          description: "1 to 65535."
                          maximum: 65535.0
                          minimum: 1.0
                          type: "integer"
                      required:
                      - "port"
                      type: "object"
                    timeout:
                      description: "Limit for a whole run, from 10ms to 1m; for http\
                        \ and tcp no longer than interval. Default: 500ms, or the\
                        \ interval if that is shorter; 10s for listening and process."
                      maxLength: 16
                      type: "string"
                      x-kubernetes-validations:
                      - message: "must be a duration from 10ms to 1m, such as 500ms,\
                          \ 2s or 1m"
                        rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                          \ && duration(self) >= duration('10ms') && duration(self)\
                          \ <= duration('1m')"
                    weight:
                      description: "Added to a node's priority while the check fails\
                        \ there, -1000 to -1. Without a weight, a node whose check\
                        \ fails cannot hold the virtual IP."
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
                maxItems: 16
                type: "array"
                x-kubernetes-list-map-keys:
                - "name"
                x-kubernetes-list-type: "map"
                x-kubernetes-validations:
                - message: "the certificates in 'ca' must be at most 48 KiB together"
                  rule: "self.map(c, has(c.http) && has(c.http.tls) && has(c.http.tls.ca)\
                    \ ? c.http.tls.ca.size() : 0).sum() <= 49152"
              ifNoneHealthy:
                default: "Release"
                description: "What to do when the health checks pass on no node. Release:\
                  \ no node has the virtual IP. Stay: it stays where it is."
                enum:
                - "Release"
                - "Stay"
                type: "string"
              interface:
                description: "The interface for the addresses: a name, or a pattern\
                  \ with * and ?. Default: the interface that each node's agent uses."
                maxLength: 15
                minLength: 1
                type: "string"
                x-kubernetes-validations:
                - message: "must be a Linux interface's name, 1 to 15 characters without\
                    \ '/', ':' or blanks, or a pattern with '*' and '?' for such names"
                  rule: "self.matches('^[!-.0-9;-~]+$') && self != '.' && self !=\
                    \ '..'"
              interfaceBySubnet:
                default: false
                description: "If true, use the interface that has an address in the\
                  \ virtual IP's subnet."
                type: "boolean"
              lockDelay:
                default: "1s"
                description: "How long a node that failed to serve the virtual IP\
                  \ does not get it again, up to 1h."
                maxLength: 16
                type: "string"
                x-kubernetes-validations:
                - message: "must be a duration from 0s to 1h, such as 500ms, 2s or\
                    \ 1m"
                  rule: "self.matches('^([0-9]{1,9}ms|[0-9]{1,6}([.][0-9]{1,3})?[smh])$')\
                    \ && duration(self) >= duration('0s') && duration(self) <= duration('1h')"
              nodeExpressions:
                description: "Further conditions on a node's labels, all of which\
                  \ it must meet to get the virtual IP."
                items:
                  properties:
                    key:
                      description: "The label's name."
                      maxLength: 317
                      type: "string"
                      x-kubernetes-validations:
                      - message: "must be a label's name: letters, digits, '-', '_'\
                          \ and '.', with or without a DNS name and '/' before it"
                        rule: "!format.qualifiedName().validate(self).hasValue()"
                    operator:
                      description: "In: the label has one of the values. NotIn: it\
                        \ has none of them, or is missing. Exists, DoesNotExist: it\
                        \ is there or missing."
                      enum:
                      - "DoesNotExist"
                      - "Exists"
                      - "In"
                      - "NotIn"
                      type: "string"
                    values:
                      description: "For In and NotIn."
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
                    message: "'In' and 'NotIn' need 'values', and the other operators\
                      \ have none"
                    rule: "(self.operator in ['In', 'NotIn']) == (has(self.values)\
                      \ && self.values.size() > 0)"
                maxItems: 16
                type: "array"
                x-kubernetes-list-type: "atomic"
              nodeSelector:
                additionalProperties:
                  maxLength: 63
                  type: "string"
                description: "Labels that a node must have to get the virtual IP."
                maxProperties: 16
                type: "object"
                x-kubernetes-validations:
                - message: "each key must be a label key: letters, digits, '-', '_'\
                    \ and '.', beginning and ending with a letter or digit, with or\
                    \ without a DNS name and '/' before it"
                  rule: "self.all(k, !format.qualifiedName().validate(k).hasValue())"
                - message: "each value must be a label value: up to 63 letters, digits,\
                    \ '-', '_' and '.', beginning and ending with a letter or digit"
                  rule: "self.all(k, !format.labelValue().validate(self[k]).hasValue())"
              onQuorumLoss:
                default: "Release"
                description: "What the holder does when it loses the quorum. Release:\
                  \ remove the virtual IP. Keep: go on serving it. WARNING: with Keep,\
                  \ two nodes may serve it at once."
                enum:
                - "Keep"
                - "Release"
                type: "string"
              paused:
                default: false
                description: "If true, the virtual IP stays where it is, and no other\
                  \ node gets it."
                type: "boolean"
              ports:
                description: "The only ports that other machines can reach at the\
                  \ addresses, such as 443/TCP or 53/UDP. Default: all ports."
                items:
                  maxLength: 10
                  type: "string"
                maxItems: 256
                type: "array"
                x-kubernetes-list-type: "atomic"
                x-kubernetes-validations:
                - message: "each must be a port and its protocol, such as 443/TCP\
                    \ or 53/UDP"
                  rule: "self.all(p, p.matches('^[1-9][0-9]{0,4}/(TCP|UDP|SCTP)$')\
                    \ && int(p.split('/')[0]) <= 65535)"
              preemption:
                default:
                  policy: "Never"
                description: "Whether the virtual IP moves from a healthy node to\
                  \ a preferred one."
                properties:
                  delay:
                    description: "Required with the policy Delayed, and only allowed\
                      \ there: 100ms to 24h."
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
                    description: "Never: it stays where it is. Always: it moves at\
                      \ once. Delayed: it moves once the preferred node has been available\
                      \ for the whole delay."
                    enum:
                    - "Always"
                    - "Delayed"
                    - "Never"
                    type: "string"
                type: "object"
                x-kubernetes-validations:
                - fieldPath: ".delay"
                  message: "'delay' is missing: delayed by how long, such as 30s?"
                  reason: "FieldValueRequired"
                  rule: "self.policy != 'Delayed' || has(self.delay)"
                - fieldPath: ".delay"
                  message: "'delay' goes with the policy Delayed only"
                  reason: "FieldValueForbidden"
                  rule: "self.policy == 'Delayed' || !has(self.delay)"
              preferredNodes:
                description: "Names of nodes, the most preferred first. Nodes that\
                  \ are not named come last."
                items:
                  maxLength: 253
                  type: "string"
                maxItems: 50
                type: "array"
                x-kubernetes-list-type: "atomic"
                x-kubernetes-validations:
                - message: "each must be the name of a node: lower-case letters, digits,\
                    \ '-' and '.'"
                  messageExpression: "\"'\" + self.filter(n, format.dns1123Subdomain().validate(n).hasValue())[0]\
                    \ + \"' is not a node name: lower-case letters, digits, '-' and\
                    \ '.'\""
                  rule: "self.all(n, !format.dns1123Subdomain().validate(n).hasValue())"
                - message: "a node is named twice"
                  messageExpression: "\"'\" + self.filter(n, !self.exists_one(m, m\
                    \ == n))[0] + \"' is named twice\""
                  rule: "self.all(n, self.exists_one(m, m == n))"
            required:
            - "addresses"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".interfaceBySubnet"
              message: "give 'interface', or have it found by the subnet, not both"
              reason: "FieldValueForbidden"
              rule: "!(has(self.interface) && self.interfaceBySubnet)"
          status:
            description: "What is confirmed about it now. Old facts are not repeated."
            properties:
              addressSummary:
                description: "The addresses in one line, for the column ADDRESS."
                type: "string"
              addresses:
                description: "The addresses that the agents know."
                items:
                  type: "string"
                type: "array"
                x-kubernetes-list-type: "atomic"
              conditions:
                description: "Accepted, Programmed, Ready, QuorumAvailable, HolderHealthy,\
                  \ AddressConflict, FaultTolerant and Healthy."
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
                description: "Nodes that could get it now."
                items:
                  type: "string"
                type: "array"
                x-kubernetes-list-type: "atomic"
              holder:
                description: "The node that has the virtual IP, confirmed by a quorum.\
                  \ Absent if no node has it, or if nothing confirms where it is."
                properties:
                  interface:
                    description: "The interface that carries it."
                    type: "string"
                  mac:
                    description: "The interface's MAC address."
                    type: "string"
                  node:
                    description: "The node's name."
                    type: "string"
                  since:
                    description: "When it was bound, by the holder's clock."
                    format: "date-time"
                    type: "string"
                required:
                - "node"
                type: "object"
              lastFailoverAt:
                description: "When the virtual IP last moved from one node to another.\
                  \ Absent until it has."
                format: "date-time"
                type: "string"
              lastSeen:
                description: "The last confirmed holder. Only present while nothing\
                  \ confirms where the virtual IP is now."
                properties:
                  at:
                    description: "When that was confirmed."
                    format: "date-time"
                    type: "string"
                  node:
                    description: "The holder at that time."
                    type: "string"
                required:
                - "node"
                type: "object"
              lastTransition:
                description: "The last change of holder."
                properties:
                  announcedAt:
                    description: "When the new holder had sent its first announcement."
                    format: "date-time"
                    type: "string"
                  boundAt:
                    description: "When the new holder had the address on its interface."
                    format: "date-time"
                    type: "string"
                  clientOutageMillis:
                    description: "Milliseconds that clients were without service:\
                      \ durationMillis plus the time to detect the cause. Absent if\
                      \ unknown."
                    type: "integer"
                  detectedAt:
                    description: "When the cause was detected."
                    format: "date-time"
                    type: "string"
                  durationMillis:
                    description: "Milliseconds from the detection to the first announcement,\
                      \ or to the binding if none could be sent."
                    type: "integer"
                  from:
                    description: "The node that had it; absent if none did."
                    type: "string"
                  reason:
                    description: "Why, in one word, such as SESSION_EXPIRED."
                    type: "string"
                  to:
                    description: "The node that got it; absent if none did."
                    type: "string"
                type: "object"
              nodes:
                description: "What each node reports about itself."
                items:
                  properties:
                    eligible:
                      description: "Whether the node could get the virtual IP now."
                      type: "boolean"
                    name:
                      description: "The node's name."
                      type: "string"
                    reasons:
                      description: "Why it could not, in one word each."
                      items:
                        type: "string"
                      type: "array"
                      x-kubernetes-list-type: "atomic"
                    seenMac:
                      description: "The MAC address that answered when this node last\
                        \ asked the network for the virtual IP."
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
                description: "Which nodes vote, and how many failures the cluster\
                  \ survives. Absent without a quorum."
                properties:
                  spares:
                    description: "The members that do not vote; at most 100 are listed."
                    items:
                      type: "string"
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                  survivesFailures:
                    description: "How many more nodes may fail while virtual IPs are\
                      \ still served."
                    type: "integer"
                  voters:
                    description: "The nodes that vote."
                    items:
                      type: "string"
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                type: "object"
              revision:
                description: "The revision of the definition that the agents have."
                type: "integer"
              transitions:
                description: "How many times it has been assigned to a node."
                type: "integer"
            type: "object"
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - message: "metadata.name must be 1 to 63 of a-z, 0-9 and '-', and begin and\
            \ end with a letter or digit"
          rule: "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([a-z0-9-]*[a-z0-9])?$')"
    served: true
    storage: true
    subresources:
      status: {}
