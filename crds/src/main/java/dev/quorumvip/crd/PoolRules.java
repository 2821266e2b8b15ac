package dev.quorumvip.crd;

/**
 * The rules for a pool's addresses, each of which is a CIDR or a range, and for each rule an expression for its message,
 * which names the first entry that breaks it. What the language cannot tell, such as which of two IPv6 addresses is the
 * higher, the operator does, and reports it by the condition {@code Accepted}.
 */
final class PoolRules {
    private static final String FIRST = "a.split('-')[0]";
    private static final String LAST = "a.split('-')[1]";

    private static final String IS_RANGE = "(a.split('-').size() == 2 && isIP(" + FIRST + ") && isIP(" + LAST
            + ") && ip(" + FIRST + ").family() == ip(" + LAST + ").family())";
    private static final String HAS_FORM = "(isCIDR(a) || " + IS_RANGE + ")";

    static final String FORM = "self.all(a, " + HAS_FORM + ")";
    static final String FORM_SAYS = "\"'\" + self.filter(a, !" + HAS_FORM + ")[0]"
            + " + \"' is neither a CIDR, such as 192.0.2.96/28, nor a range, such as 192.0.2.100-192.0.2.120; a single"
            + " address is written 192.0.2.5/32\"";

    private static final String FIRST_THAT = "\"'\" + self.filter(a, ";
    private static final String SAYS = ")[0] + \"' ";

    /** An API server reckons {@code !=} of addresses to be beyond all budgets, and {@code ==} not. */
    private static final String HAS_HOST_BITS = "(isCIDR(a) && !(cidr(a).masked().ip() == cidr(a).ip()))";

    static final String MASKED = "!self.exists(a, " + HAS_HOST_BITS + ")";
    static final String MASKED_SAYS = FIRST_THAT + HAS_HOST_BITS + SAYS
            + "is an address and not a network: clear the host bits, or use a range\"";

    /** An IPv4 address as one number: octet after octet. */
    private static final String FIRST_NUMBER = "(int(" + FIRST + ".split('.')[0]) * 16777216 + int(" + FIRST
            + ".split('.')[1]) * 65536 + int(" + FIRST + ".split('.')[2]) * 256 + int(" + FIRST + ".split('.')[3]))";

    private static final String LAST_NUMBER = "(int(" + LAST + ".split('.')[0]) * 16777216 + int(" + LAST
            + ".split('.')[1]) * 65536 + int(" + LAST + ".split('.')[2]) * 256 + int(" + LAST + ".split('.')[3]))";

    private static final String IS_BACKWARD =
            "(" + IS_RANGE + " && ip(" + FIRST + ").family() == 4 && " + FIRST_NUMBER + " > " + LAST_NUMBER + ")";
    static final String FORWARD = "!self.exists(a, " + IS_BACKWARD + ")";
    static final String FORWARD_SAYS = FIRST_THAT + IS_BACKWARD + SAYS + "begins after its end\"";

    private static final String IS_UNSERVABLE = "((isCIDR(a) && " + AddressRules.UNSERVABLE
            + ".exists(r, cidr(r).containsCIDR(a) || cidr(a).containsCIDR(r))) || (" + IS_RANGE + " && "
            + AddressRules.UNSERVABLE + ".exists(r, cidr(r).containsIP(" + FIRST + ") || cidr(r).containsIP(" + LAST
            + "))))";
    static final String SERVABLE = "!self.exists(a, " + IS_UNSERVABLE + ")";
    static final String SERVABLE_SAYS = FIRST_THAT + IS_UNSERVABLE + SAYS
            + "contains invalid host addresses (unspecified, loopback, multicast, reserved or IPv4 link-local)\"";

    private PoolRules() {}
}
