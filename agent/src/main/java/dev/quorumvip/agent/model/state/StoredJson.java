package dev.quorumvip.agent.model.state;

import static dev.quorumvip.agent.model.json.ValueForm.number;
import static dev.quorumvip.agent.model.json.ValueForm.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.ReconfigurationEpoch;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.agent.model.definition.DefinitionWriter;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.json.StrictJson;
import dev.quorumvip.agent.model.json.ValueForm;
import dev.quorumvip.agent.model.json.WrongJsonException;
import dev.quorumvip.api.IpText;
import java.net.InetAddress;
import java.util.UUID;

/** Defines how values are written in the log. */
final class StoredJson {
    static final StrictJson JSON = new StrictJson(
            number(NodeId.class, NodeId::value, NodeId::new),
            number(GrantNumber.class, GrantNumber::value, GrantNumber::new),
            number(DefinitionNumber.class, DefinitionNumber::value, DefinitionNumber::new),
            number(FeatureLevel.class, FeatureLevel::value, StoredJson::level),
            number(VoterSetVersion.class, VoterSetVersion::value, VoterSetVersion::new),
            text(UUID.class, UUID::toString, UUID::fromString),
            text(SessionId.class, SessionId::toString, StoredJson::session),
            text(ReconfigurationEpoch.class, ReconfigurationEpoch::toString, StoredJson::reconfiguration),
            text(ClusterAddress.class, ClusterAddress::toString, ClusterAddress::parse),
            text(VipAddress.class, VipAddress::toString, VipAddress::parse),
            text(MacAddress.class, MacAddress::toString, MacAddress::parse),
            text(InetAddress.class, IpText::of, InetAddress::ofLiteral),
            text(InterfaceChoice.class, InterfaceChoice::text, InterfaceChoice::of),
            // Definitions have the same form as in REST.
            new ValueForm<>(VipDefinition.class, DefinitionWriter::write, StoredJson::definition));

    /** The JSON has a feature level that this agent does not know. */
    static final class NewerLevelException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        NewerLevelException(long level) {
            super("the cluster has feature level " + level + ", but this agent supports only level "
                    + FeatureLevel.NEWEST);
        }
    }

    private StoredJson() {}

    private static VipDefinition definition(JsonNode json) throws WrongJsonException {
        return switch (DefinitionReader.read(json)) {
            case Reading.Read(VipDefinition definition) -> definition;
            case Reading.Wrong(var problems) ->
                throw new WrongJsonException(problems.getFirst().toString());
        };
    }

    private static FeatureLevel level(long value) {
        if (value > FeatureLevel.NEWEST.value()) {
            throw new NewerLevelException(value);
        }
        return new FeatureLevel((int) value);
    }

    private static SessionId session(String text) {
        return pair(text, "NODE/EPOCH", (node, epoch) -> new SessionId(new NodeId(node), epoch));
    }

    private static ReconfigurationEpoch reconfiguration(String text) {
        return pair(text, "TERM/COUNT", ReconfigurationEpoch::new);
    }

    private interface OfTwo<T> {
        T of(long first, long second);
    }

    private static <T> T pair(String text, String form, OfTwo<T> type) {
        int slash = text.indexOf('/');
        if (slash < 1) {
            throw new IllegalArgumentException("'" + text + "' is not " + form);
        }
        return type.of(Long.parseLong(text.substring(0, slash)), Long.parseLong(text.substring(slash + 1)));
    }
}
