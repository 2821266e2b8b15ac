package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message.Findings;
import dev.quorumvip.api.Finding;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Turns this node's findings into datagrams for the voters, and collects those of other nodes. Times are in nanoseconds. */
public final class FindingExchange {
    /** A datagram may be lost, and a new voter has heard none. */
    static final Duration REPEAT = Duration.ofSeconds(8);

    /** Ends a report whose withdrawal was lost. */
    static final Duration FORGOTTEN = Duration.ofSeconds(30);

    /** The node's own status has the rest. */
    private static final int MOST = 16;

    private static final String CUT = " ... (cut)";

    private record Report(SessionId session, long at, SortedMap<Integer, Finding> findings) {}

    private final UUID clusterId;
    private final Map<NodeId, Report> reports = new HashMap<>();
    private @Nullable Report sent;

    public FindingExchange(UUID clusterId) {
        this.clusterId = clusterId;
    }

    /** The datagrams that are due: none while the node has no findings, or has just sent the same. */
    public List<Findings> toSend(SessionId session, List<Finding> own, long now) {
        SortedMap<Integer, Finding> next = new TreeMap<>();
        own.stream().limit(MOST).forEach(finding -> next.put(next.size(), fitted(finding)));
        Report last = sent;
        boolean known = last == null
                ? next.isEmpty()
                : next.equals(last.findings)
                        && (next.isEmpty() || (session.equals(last.session) && now - last.at < REPEAT.toNanos()));
        if (known) {
            return List.of();
        }
        sent = new Report(session, now, next);
        return IntStream.range(0, Math.max(1, next.size()))
                .mapToObj(i -> new Findings(clusterId, session, next.size(), i, Optional.ofNullable(next.get(i))))
                .toList();
    }

    private static Finding fitted(Finding finding) {
        return Finding.of(finding.severity(), finding.code(), fitted(finding.cause()), fitted(finding.nextStep()))
                .forVips(finding.vips().size() > Findings.MOST_VIPS ? List.of() : finding.vips());
    }

    /** Also replaces half characters, which a program's shortened output may end in. */
    private static String fitted(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        // Two bytes are left for the replacement of a character that is cut.
        return bytes.length <= Findings.LONGEST_TEXT
                ? new String(bytes, StandardCharsets.UTF_8)
                : new String(bytes, 0, Findings.LONGEST_TEXT - CUT.length() - 2, StandardCharsets.UTF_8) + CUT;
    }

    public void heard(NodeId sender, Findings said, long now) {
        reports.values().removeIf(report -> now - report.at > FORGOTTEN.toNanos());
        Report former = reports.get(sender);
        SortedMap<Integer, Finding> findings = new TreeMap<>();
        if (former != null && former.session.equals(said.session())) {
            findings.putAll(former.findings.headMap(said.count()));
        }
        said.finding().ifPresent(finding -> findings.put(said.index(), finding));
        reports.put(sender, new Report(said.session(), now, findings));
    }

    /** What a node has reported in this session. */
    List<Finding> of(SessionId session, long now) {
        Report report = reports.get(session.node());
        return report == null || !report.session.equals(session) || now - report.at > FORGOTTEN.toNanos()
                ? List.of()
                : report.findings.values().stream().distinct().toList();
    }
}
