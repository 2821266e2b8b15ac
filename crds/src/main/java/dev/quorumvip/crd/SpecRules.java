package dev.quorumvip.crd;

/** Rules for fields that a virtual IP has, and that a pool hands on to those it gives addresses to. */
final class SpecRules {
    static final String INTERFACE = "self.matches('^[!-.0-9;-~]+$') && self != '.' && self != '..'";
    static final String INTERFACES =
            "self.all(a, self[a].matches('^[!-.0-9;-~]+$') && self[a] != '.' && self[a] != '..')";
    static final String INTERFACE_SAYS =
            "must be a Linux interface name of 1 to 15 characters without '/', ':' or spaces; the wildcards '*' and '?' are allowed";
    static final String GATEWAY = "self.split(',').all(a, isIP(a))"
            + " && self.split(',').all(a, self.split(',').exists_one(b, ip(a).family() == ip(b).family()))";
    static final String GATEWAY_SAYS =
            "must be a router's address, such as 192.0.2.1, or one IPv4 and one IPv6 address separated by a comma";
    static final String PORTS =
            "self.all(p, p.matches('^[1-9][0-9]{0,4}/(TCP|UDP|SCTP)$') && int(p.split('/')[0]) <= 65535)";
    static final String PORTS_SAY = "each entry must be a port and a protocol, such as 443/TCP or 53/UDP";
    static final String NETWORKS = "self.all(n, isIP(n) || (isCIDR(n) && cidr(n).masked().ip() == cidr(n).ip()))";
    static final String NETWORKS_SAY =
            "each entry must be an address or a network, such as 10.244.1.7 or 10.244.0.0/16";
    static final String LABEL_KEYS = "self.all(k, !format.qualifiedName().validate(k).hasValue())";
    static final String LABEL_KEYS_SAY =
            "each key must be a label key, such as zone or example.com/zone; use letters, digits, '-', '_' and '.',"
                    + " and start and end with a letter or digit";
    static final String LABEL_VALUES = "self.all(k, !format.labelValue().validate(self[k]).hasValue())";
    static final String LABEL_VALUES_SAY =
            "each value must be a label value of up to 63 letters, digits, '-', '_' and '.', and must start and end with a letter or digit";
    static final String NODE_NAMES = "self.all(n, !format.dns1123Subdomain().validate(n).hasValue())";
    static final String NODE_NAMES_SAY =
            "\"'\" + self.filter(n, format.dns1123Subdomain().validate(n).hasValue())[0] + \"' is not a node name:"
                    + " use only lower-case letters, digits, '-' and '.'\"";
    static final String NODES_ONCE = "self.all(n, self.exists_one(m, m == n))";
    static final String NODES_ONCE_SAYS =
            "\"'\" + self.filter(n, !self.exists_one(m, m == n))[0] + \"' is listed twice\"";
    static final String CERTIFICATES =
            "self.map(c, has(c.http) && has(c.http.tls) && has(c.http.tls.ca) ? c.http.tls.ca.size() : 0).sum()"
                    + " <= 49152";

    static final String DNS_LABEL = "!format.dns1123Label().validate(self).hasValue()";
    static final String DNS_LABEL_SAYS =
            "must be 1 to 63 lower-case letters, digits and hyphens, and must not start or end with a hyphen";

    static final String ONE_ROLE = "self.filter(c, has(c.role) && c.role).size() <= 1";
    static final String ONE_ROLE_SAYS = "only one check can stand for a role";

    private SpecRules() {}
}
