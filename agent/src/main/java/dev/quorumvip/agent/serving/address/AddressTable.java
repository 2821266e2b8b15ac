package dev.quorumvip.agent.serving.address;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The addresses on this machine's interfaces. Those that the agent adds have a lifetime: the kernel removes them unless
 * the agent extends it. They are also marked, so that the agent recognises them after a restart.
 *
 * <p>Every method talks to the kernel and waits for its answer, microseconds as a rule. All throw {@link IOException}
 * when the kernel refuses or does not answer. Safe for use by several threads.
 */
public interface AddressTable {
    /** The longest lifetime that may be asked for. */
    Duration LONGEST_LIFETIME = Duration.ofSeconds(Integer.MAX_VALUE);

    /**
     * Puts an address on an interface, with no route for its prefix and, for IPv6, without duplicate address detection.
     * If the interface has this address and prefix already, whoever put it there, it becomes ours and gets the
     * lifetime.
     *
     * @param interfaceIndex the kernel's number of the interface
     * @param ip the address
     * @param prefixLength 32 or 128 as a rule: a shorter prefix makes the address depend on others of its subnet
     * @param validLifetime after which the kernel removes the address, see {@link #wholeSeconds}
     * @throws IllegalArgumentException for a lifetime that is not positive or too long
     */
    void bind(int interfaceIndex, InetAddress ip, int prefixLength, Duration validLifetime) throws IOException;

    /**
     * Starts the lifetime of a bound address anew.
     *
     * <p>The kernel puts an address back that has run out meanwhile. A caller that was paused therefore revives an
     * address it may no longer hold: look at the clock straight after this call too, and {@link #unbind} when the
     * deadline passed.
     *
     * @throws IllegalArgumentException for a lifetime that is not positive or too long
     */
    void extend(int interfaceIndex, InetAddress ip, int prefixLength, Duration validLifetime) throws IOException;

    /**
     * Removes exactly this address. Succeeds also if the address or the interface is already gone.
     *
     * @param prefixLength the exact one it was bound with: the same address may be there with another
     * @return whether it was there
     */
    boolean unbind(int interfaceIndex, InetAddress ip, int prefixLength) throws IOException;

    /**
     * {@link #bind}s many, each for itself: one that is refused keeps none of the others off. Much quicker than one after
     * the other.
     *
     * @return those that were refused, with the reason; as with one alone, such an address may be on all the same
     * @throws IllegalArgumentException for a lifetime that is not positive or too long
     */
    default Map<AddressOnLink, IOException> bindAll(Collection<AddressOnLink> all, Duration validLifetime) {
        return OneByOne.make(a -> bind(a.interfaceIndex(), a.ip(), a.prefixLength(), validLifetime), all);
    }

    /**
     * The same, and those in {@code metrics} have that metric until they are unbound. FRR announces it: for a local address it
     * ignores the kernel's routes.
     */
    default Map<AddressOnLink, IOException> bindAll(
            Collection<AddressOnLink> all, Duration validLifetime, Map<AddressOnLink, Long> metrics) {
        return bindAll(all, validLifetime);
    }

    /**
     * {@link #extend}s many, each for itself.
     *
     * @return those that were refused, with the reason
     * @throws IllegalArgumentException for a lifetime that is not positive or too long
     */
    default Map<AddressOnLink, IOException> extendAll(Collection<AddressOnLink> all, Duration validLifetime) {
        return OneByOne.make(a -> extend(a.interfaceIndex(), a.ip(), a.prefixLength(), validLifetime), all);
    }

    /**
     * {@link #unbind}s many, each for itself; none is refused for being gone already.
     *
     * @return those that may still be there, with the reason
     */
    default Map<AddressOnLink, IOException> unbindAll(Collection<AddressOnLink> all) {
        return OneByOne.make(a -> unbind(a.interfaceIndex(), a.ip(), a.prefixLength()), all);
    }

    /**
     * Keeps these from being taken for the machine's own: by the kernel, when it chooses the source of a connection, and
     * by programs that take the first address of an interface. So it is after {@link #bind}, until an address of the
     * machine's own goes or comes; this sees to it again, without a moment in which an address is missing. What is not
     * there is left alone.
     *
     * <p>On an interface without an address of the machine's own, they are the source. Which IPv6 address is the first, the
     * kernel decides.
     *
     * @param validLifetime what an address that had to be put anew gets
     * @return whether it added any address anew
     * @throws IllegalArgumentException for a lifetime that is not positive or too long
     */
    boolean keepBehindOwn(Collection<AddressOnLink> all, Duration validLifetime) throws IOException;

    /**
     * Checks that addresses of this family could be bound on the interface, and changes nothing. Other programs would react to an
     * added address, so this removes one that does not exist, which needs the same privileges and the same lock.
     */
    default void rehearse(Link link, AddressFamily family) throws IOException {
        AddressOnLink absent = AddressOnLink.single(link.index(), family.unused());
        unbind(absent.interfaceIndex(), absent.ip(), absent.prefixLength());
    }

    /** Every address of every interface. */
    List<BoundAddress> list() throws IOException;

    /** Only the wanted addresses, without holding the others in memory. */
    default List<BoundAddress> list(Predicate<BoundAddress> wanted) throws IOException {
        return list().stream().filter(wanted).toList();
    }

    /**
     * These addresses with all the prefixes under which their interfaces have them, whoever put them there. While there is
     * one left, the machine answers.
     */
    default List<AddressOnLink> underEveryPrefix(Collection<AddressOnLink> all) throws IOException {
        Set<AddressOnLink> wanted = all.stream().map(AddressOnLink::asSingle).collect(Collectors.toSet());
        return list(there -> wanted.contains(there.place().asSingle())).stream()
                .map(BoundAddress::place)
                .toList();
    }

    /** The addresses that an agent has bound, in this run or an earlier one. */
    default List<BoundAddress> listOurs() throws IOException {
        return list(BoundAddress::ours);
    }

    /**
     * What a kernel makes of a lifetime: it counts whole seconds, so the answer is {@code lifetime} rounded up. The
     * address is taken off no earlier than that, and some hundred milliseconds later at worst (0.5 s was seen); a
     * deadline that rests on the lifetime has to allow for both.
     *
     * @throws IllegalArgumentException for a lifetime that is not positive or longer than {@link #LONGEST_LIFETIME}
     */
    static Duration wholeSeconds(Duration lifetime) {
        if (!lifetime.isPositive() || lifetime.compareTo(LONGEST_LIFETIME) > 0) {
            throw new IllegalArgumentException("an address cannot live for " + lifetime);
        }
        return Duration.ofSeconds(lifetime.plusSeconds(1).minusNanos(1).toSeconds());
    }

    /** Removes all of our addresses, and continues after a failure. The kernel removes the rest when their lifetime ends. */
    default void unbindOurs(Consumer<Exception> failures) {
        try {
            for (BoundAddress ours : listOurs()) {
                try {
                    unbind(ours.interfaceIndex(), ours.ip(), ours.prefixLength());
                } catch (IOException | RuntimeException e) {
                    failures.accept(e);
                }
            }
        } catch (IOException | RuntimeException e) {
            failures.accept(e);
        }
    }
}
