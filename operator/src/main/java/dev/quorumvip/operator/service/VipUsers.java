package dev.quorumvip.operator.service;

import dev.quorumvip.operator.events.EventPoster;
import dev.quorumvip.operator.events.Notice;
import dev.quorumvip.operator.service.observe.ObservedService;
import dev.quorumvip.operator.service.observe.ServiceSnapshot;
import dev.quorumvip.operator.vip.ServiceKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;

/** The Services of each VirtualIP as of the last pass. They get copies of the VirtualIP's Events. */
final class VipUsers {
    /** The Events that say which node has the address, or that clients may not reach it. */
    private static final Set<String> COPIED = Set.of(
            "Bound", "FailedOver", "NetworkUnavailable", "Rebalanced", "OutsideSubnet", "ConflictDetected", "Stays");

    private static final int WAITING_MAX = 10_000;

    private final EventPoster poster;

    /** Events wait for a pass, because a new operator learns of a failover before it has read the Services. */
    private final Queue<Notice> waiting = new LinkedBlockingQueue<>(WAITING_MAX);

    private volatile Map<ServiceKey, String> localVips = Map.of();

    VipUsers(EventPoster poster) {
        this.poster = poster;
    }

    /** Returns whether the notice waits for the next {@link #update}. Any thread may call this. */
    boolean offer(Notice notice) {
        return COPIED.contains(notice.reason()) && waiting.offer(notice);
    }

    void update(List<ObservedService> services, ServiceSnapshot sight) {
        List<ObservedService> wanted =
                services.stream().filter(ObservedService::wanted).toList();
        localVips = wanted.stream()
                .filter(service -> service.healthPort().isPresent())
                .collect(Collectors.toMap(
                        ObservedService::key, service -> service.request().vip()));
        Map<String, List<ObservedService>> users = wanted.stream()
                .filter(ObservedService::held)
                .collect(Collectors.groupingBy(service -> service.request().vip()));
        for (Notice notice = waiting.poll(); notice != null; notice = waiting.poll()) {
            for (ObservedService user : users.getOrDefault(notice.about(), List.of())) {
                poster.tell(sight.service(user.key()).orElseThrow(), notice);
            }
        }
    }

    /** The name of a Service's VirtualIP; empty unless the Service is ours and has the policy Local. */
    Optional<String> localVip(ServiceKey service) {
        return Optional.ofNullable(localVips.get(service));
    }
}
