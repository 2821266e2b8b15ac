package dev.quorumvip.e2e.probe;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Judges by which server processed requests to a VIP, whatever ARP and the interfaces say. */
public final class ServedRequests {
    /** A VIP cannot leave a node and return within this time. */
    private static final Duration NO_ROUND_TRIP = Duration.ofMillis(100);

    private final List<Request> requests = new ArrayList<>();

    /**
     * One request that a server has processed.
     *
     * @param server the name of its node
     * @param flow says who sent it, and how
     */
    public record Request(String server, String flow, Instant sentAt, Instant servedAt) {}

    synchronized void add(Request request) {
        requests.add(request);
    }

    /** Those that were sent at that time or later. */
    public synchronized List<Request> since(Instant from) {
        return requests.stream()
                .filter(request -> !request.sentAt().isBefore(from))
                .sorted(Comparator.comparing(Request::sentAt))
                .toList();
    }

    /** The first request since then that a server on another node has processed. */
    public Optional<Request> firstByAnotherThan(String server, Instant from) {
        return since(from).stream()
                .filter(request -> !request.server().equals(server))
                .min(Comparator.comparing(Request::servedAt));
    }

    /** The requests of that time that one server processed while another one certainly had the VIP: just before and after. */
    public List<Request> outOfTurn(Instant from, Instant to) {
        List<Request> all = since(from.minus(NO_ROUND_TRIP));
        List<Request> found = new ArrayList<>();
        int first = 0;
        int end = 0;
        for (Request request : all) {
            while (all.get(first).sentAt().isBefore(request.sentAt().minus(NO_ROUND_TRIP))) {
                first++;
            }
            while (end < all.size()
                    && all.get(end).sentAt().isBefore(request.sentAt().plus(NO_ROUND_TRIP))) {
                end++;
            }
            if (!request.sentAt().isBefore(from)
                    && request.sentAt().isBefore(to)
                    && isEnclosed(request, all.subList(first, end))) {
                found.add(request);
            }
        }
        return found;
    }

    private static boolean isEnclosed(Request request, List<Request> near) {
        for (Request before : near) {
            if (before.server().equals(request.server()) || before.servedAt().isAfter(request.sentAt())) {
                continue;
            }
            for (Request after : near) {
                if (after.server().equals(before.server())
                        && !after.sentAt().isBefore(request.servedAt())
                        && after.servedAt().isBefore(before.sentAt().plus(NO_ROUND_TRIP))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Makes room. */
    public synchronized void forgetBefore(Instant moment) {
        requests.removeIf(request -> request.servedAt().isBefore(moment));
    }
}
