package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.linux.host.PeerNames;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.definition.ObjectFields;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.api.ProblemReason;
import java.util.ArrayList;
import java.util.List;

/** Reads the body of {@code POST /v1/cluster}, {@link dev.quorumvip.api.ClusterRequest}. */
final class ClusterBody {
    private static final String INITIAL_PEERS = "initialPeers";
    private static final String JOIN = "join";

    private ClusterBody() {}

    static Instruction read(byte[] body) throws InvalidRequestException {
        JsonBody object = JsonBody.read(body, INITIAL_PEERS, JOIN);
        ObjectFields fields = object.fields();
        boolean joins = fields.has(JOIN);
        if (joins && fields.has(INITIAL_PEERS)) {
            fields.problem(
                    JOIN,
                    ProblemReason.INVALID_VALUE,
                    "specify '" + INITIAL_PEERS + "' or '" + JOIN + "', but not both");
        } else if (!joins && !fields.has(INITIAL_PEERS)) {
            fields.problem(
                    INITIAL_PEERS, ProblemReason.MISSING_FIELD, "specify '" + INITIAL_PEERS + "' or '" + JOIN + "'");
        }
        object.check();
        List<ClusterAddress> addresses = joins
                ? addresses(fields, JOIN, Instruction.MOST_CONTACTS)
                : addresses(fields, INITIAL_PEERS, Instruction.MOST_FOUNDERS);
        object.check();
        return joins ? new Instruction.Join(addresses) : new Instruction.Found(addresses);
    }

    private static List<ClusterAddress> addresses(ObjectFields fields, String name, int most) {
        if (fields.isEmptyList(name)) {
            fields.problem(
                    name, ProblemReason.OUT_OF_RANGE, "'" + name + "' is empty: list 1 to " + most + " addresses");
        }
        List<ClusterAddress> addresses = new ArrayList<>();
        fields.texts(name, most).forEach((i, text) -> {
            String entry = name + "[" + i + "]";
            try {
                ClusterAddress address = PeerNames.SYSTEM.parse(text);
                if (addresses.contains(address)) {
                    fields.problem(entry, ProblemReason.INVALID_VALUE, "'" + address + "' is given twice");
                }
                addresses.add(address);
            } catch (IllegalArgumentException e) {
                fields.problem(entry, ProblemReason.INVALID_VALUE, String.valueOf(e.getMessage()));
            }
        });
        return addresses;
    }
}
