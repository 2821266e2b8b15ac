package dev.quorumvip.operator.formation;

import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.quorum.Roster;
import dev.quorumvip.operator.runtime.Loop;
import dev.quorumvip.operator.runtime.Reason;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the voters and members in the cluster's ConfigMap current. The chart reads the voters to refuse an unsafe upgrade. */
public final class RosterPublisher extends Loop {
    private static final Logger LOG = LoggerFactory.getLogger(RosterPublisher.class);

    private static final Duration TICK = Duration.ofMillis(500);

    /** Somebody else may have changed or replaced the ConfigMap. */
    private static final Duration REFRESH = Duration.ofSeconds(30);

    private final ConfigMapFoundingStore store;
    private final Supplier<QuorumView> views;
    private final Supplier<List<String>> recordedMembers;
    private final BooleanSupplier mandate;
    private Optional<Roster> published = Optional.empty();
    private long refreshAt;

    /**
     * @param recordedMembers the members in the ConfigMap as it was last read. A recreated one has none
     * @param mandate whether no other replica can be leading
     */
    public RosterPublisher(
            ConfigMapFoundingStore store,
            Supplier<QuorumView> views,
            Supplier<List<String>> recordedMembers,
            BooleanSupplier mandate,
            LongSupplier nanos) {
        super("roster-publisher", nanos);
        this.store = store;
        this.views = views;
        this.recordedMembers = recordedMembers;
        this.mandate = mandate;
        this.refreshAt = nanos.getAsLong();
    }

    @Override
    protected void turn() throws InterruptedException {
        QuorumView view = views.get();
        long now = nanos.getAsLong();
        List<String> members =
                view.members().values().stream().map(MemberStatus::address).toList();
        boolean due = !view.roster().equals(published)
                || (!members.isEmpty() && !members.equals(recordedMembers.get()))
                || now - refreshAt >= 0;
        if (due && !view.equals(QuorumView.NOTHING) && mandate.getAsBoolean()) {
            try {
                store.publish(view.roster(), members);
                published = view.roster();
                refreshAt = now + REFRESH.toNanos();
            } catch (KubernetesClientException e) {
                // Also before the cluster is founded, when there is no ConfigMap.
                LOG.atDebug().addKeyValue("reason", Reason.of(e)).log("the voters were not published");
            }
        }
        Thread.sleep(TICK);
    }
}
