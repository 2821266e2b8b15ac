package dev.quorumvip.agent.quorum.founding;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message.AcceptedFounder;
import dev.quorumvip.agent.model.protocol.Message.Ballot;
import dev.quorumvip.agent.model.protocol.Message.Founder;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a node has promised and accepted in a founding, as a Paxos acceptor. If it were lost, two clusters could be
 * founded.
 *
 * @param promised lower ballots are no longer accepted
 * @param accepted what was accepted last, under a ballot not above {@code promised}
 */
public record FoundingRecord(Optional<Ballot> promised, Optional<AcceptedFounder> accepted) {
    /** The record of a node that has promised nothing yet. */
    public static final FoundingRecord EMPTY = new FoundingRecord(Optional.empty(), Optional.empty());

    /** Ballots are written as NUMBER/NODE, and founders as NODE ADDRESS CLUSTER. */
    private static final Pattern TEXT =
            Pattern.compile("promised (\\d+)/(\\d+)\n(?:accepted (\\d+)/(\\d+)\nfounder (\\d+) (\\S+) (\\S+)\n)?");

    public FoundingRecord {
        if (accepted.isPresent()
                && promised.filter(p -> p.compareTo(accepted.orElseThrow().ballot()) >= 0)
                        .isEmpty()) {
            throw new IllegalArgumentException(
                    "the accepted proposal " + accepted + " has a ballot that this node has not promised");
        }
    }

    /**
     * The form on disk, with up to three lines:
     *
     * <pre>
     * promised 5/8
     * accepted 4/7
     * founder 7 192.0.2.1:8800 00112233-4455-6677-8899-aabbccddeeff
     * </pre>
     */
    public String toText() {
        return promised.map(ballot -> "promised " + text(ballot) + "\n").orElse("")
                + accepted.map(a -> "accepted " + text(a.ballot()) + "\nfounder " + text(a.founder()) + "\n")
                        .orElse("");
    }

    /**
     * Reads what {@link #toText} wrote.
     *
     * @throws IllegalArgumentException if it is something else. It must not be treated as an empty record
     */
    public static FoundingRecord parse(String text) {
        if (text.isEmpty()) {
            return EMPTY;
        }
        Matcher record = TEXT.matcher(text);
        if (!record.matches()) {
            throw new IllegalArgumentException(
                    "the file 'founding-promise' in the data directory has invalid content: '" + text + "'");
        }
        Optional<Ballot> promised = Optional.of(ballot(record, 1));
        if (record.group(3) == null) {
            return new FoundingRecord(promised, Optional.empty());
        }
        Founder founder = new Founder(
                new NodeId(Long.parseLong(record.group(5))),
                ClusterAddress.parse(record.group(6)),
                UUID.fromString(record.group(7)));
        return new FoundingRecord(promised, Optional.of(new AcceptedFounder(ballot(record, 3), founder)));
    }

    private static Ballot ballot(Matcher record, int group) {
        return new Ballot(Long.parseLong(record.group(group)), new NodeId(Long.parseLong(record.group(group + 1))));
    }

    private static String text(Ballot ballot) {
        return ballot.number() + "/" + ballot.proposer();
    }

    private static String text(Founder founder) {
        return founder.node() + " " + founder.address() + " " + founder.clusterId();
    }
}
