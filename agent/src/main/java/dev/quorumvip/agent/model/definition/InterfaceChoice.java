package dev.quorumvip.agent.model.definition;

import dev.quorumvip.api.IpText;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Which of a node's interfaces a VIP is bound to.
 *
 * <p>Each has a text, for log and datagrams: none for the node's default, a name, a pattern, or {@value
 * BySubnet#TEXT}, which is neither, since no interface has a slash in its name. The text of {@link PerAddress} joins such texts
 * with spaces, which no name has either.
 */
public sealed interface InterfaceChoice {
    /** Its one text. */
    default String text() {
        return switch (this) {
            case NodeDefault() -> "";
            case Named(String name) -> name;
            case Matching(String glob) -> glob;
            case BySubnet() -> BySubnet.TEXT;
            case PerAddress each ->
                each.texts().entrySet().stream()
                        .map(entry -> " " + entry.getKey() + "=" + entry.getValue())
                        .collect(Collectors.joining("", each.others().text(), ""));
        };
    }

    /** The choice for one address, which is never a {@link PerAddress}. */
    default InterfaceChoice forAddress(InetAddress ip) {
        return this instanceof PerAddress each ? each.own().getOrDefault(ip, each.others()) : this;
    }

    /** The choice for the addresses that do not name an interface of their own. */
    default InterfaceChoice others() {
        return this;
    }

    /** This choice, with exceptions for some addresses. */
    default InterfaceChoice except(Map<InetAddress, InterfaceChoice> own) {
        return own.isEmpty() ? this : new PerAddress(this, own);
    }

    /** The interface that the node's agent was started with. */
    record NodeDefault() implements InterfaceChoice {}

    /** The interface of this name. */
    record Named(String name) implements InterfaceChoice {
        public Named {
            if (!InterfaceName.isOne(name)) {
                throw new IllegalArgumentException("'" + name + "' is not an interface name");
            }
        }
    }

    /**
     * The first usable interface whose name matches, in the order of names.
     *
     * @param glob a name in which {@code *} stands for any characters and {@code ?} for one
     */
    record Matching(String glob) implements InterfaceChoice {
        public Matching {
            if (!InterfaceName.isPattern(glob)) {
                throw new IllegalArgumentException("'" + glob + "' is not a pattern for interface names");
            }
        }

        /** Whether an interface's name matches. */
        public boolean matches(String name) {
            StringBuilder expression = new StringBuilder();
            glob.chars()
                    .forEach(c -> expression.append(
                            switch (c) {
                                case '*' -> ".*";
                                case '?' -> ".";
                                default -> Pattern.quote(Character.toString(c));
                            }));
            return name.matches(expression.toString());
        }
    }

    /** The interface that has an address of its own in the VIP's subnet. */
    record BySubnet() implements InterfaceChoice {
        static final String TEXT = "/subnet";
    }

    /**
     * Some addresses name their own interfaces. It needs feature level 6.
     *
     * @param own a name or a pattern for each of them
     */
    record PerAddress(InterfaceChoice others, Map<InetAddress, InterfaceChoice> own) implements InterfaceChoice {
        /** Stands for it in a datagram, where the interfaces follow. */
        public static final String MARK = "/each";

        public PerAddress {
            own = Map.copyOf(own);
            if (own.isEmpty()
                    || others instanceof PerAddress
                    || !own.values().stream().allMatch(one -> one instanceof Named || one instanceof Matching)) {
                throw new IllegalArgumentException("an address must name an interface or a pattern");
            }
        }

        /** The names and patterns by address. */
        public SortedMap<String, String> texts() {
            SortedMap<String, String> texts = new TreeMap<>();
            own.forEach((ip, choice) -> texts.put(IpText.of(ip), choice.text()));
            return texts;
        }

        /** The names and patterns in order, each once. */
        public List<String> names() {
            return own.values().stream()
                    .map(InterfaceChoice::text)
                    .distinct()
                    .sorted()
                    .toList();
        }

        /** What it takes in a datagram in addition to {@link #others}. */
        int bytes(int addresses) {
            return MARK.length()
                    + 2
                    + addresses
                    + names().stream().mapToInt(name -> 1 + name.length()).sum();
        }
    }

    /**
     * The choice with that text.
     *
     * @throws IllegalArgumentException if there is none
     */
    static InterfaceChoice of(String text) {
        if (text.isEmpty()) {
            return new NodeDefault();
        }
        if (text.contains(" ")) {
            String[] parts = text.split(" ", -1);
            Map<InetAddress, InterfaceChoice> own = new HashMap<>();
            for (int i = 1; i < parts.length; i++) {
                int equals = parts[i].indexOf('=');
                if (equals < 0) {
                    throw new IllegalArgumentException("'" + text + "' is not an interface name");
                }
                own.put(IpText.parse(parts[i].substring(0, equals)), of(parts[i].substring(equals + 1)));
            }
            return new PerAddress(of(parts[0]), own);
        }
        if (text.equals(BySubnet.TEXT)) {
            return new BySubnet();
        }
        return InterfaceName.isPattern(text) ? new Matching(text) : new Named(text);
    }
}
