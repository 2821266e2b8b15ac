package dev.quorumvip.agent.net.rest;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.agent.linux.host.LocalSubnets;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.agent.model.definition.FieldProblem;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipName;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.VipAddressException;
import dev.quorumvip.api.VipAddressSyntax;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Turns a request into a {@link VipDefinition}, or reports every field that is wrong. */
record VipRequestValidator(NodeAddresses nodeAddresses) {
    /** The nodes' own addresses, which no VIP may have. They are asked for at each request. */
    interface NodeAddresses {
        Set<InetAddress> get() throws ClusterUnavailableException;
    }

    /** Reads the body of {@code PUT /v1/vips/{name}}. */
    VipDefinition definition(String name, byte[] body) throws InvalidRequestException, ClusterUnavailableException {
        return definition(name, JsonBody.tree(body));
    }

    VipDefinition definition(String name, JsonNode json) throws InvalidRequestException, ClusterUnavailableException {
        List<FieldProblem> problems =
                new ArrayList<>(VipName.problemOf("name", name).stream().toList());
        switch (DefinitionReader.read(json, new LocalSubnets())) {
            case Reading.Wrong(List<FieldProblem> wrong) -> problems.addAll(wrong);
            case Reading.Read(VipDefinition definition)
            when problems.isEmpty() -> {
                problems.addAll(ofNodeAddresses(definition));
                if (problems.isEmpty()) {
                    return definition;
                }
            }
            case Reading.Read read -> {}
        }
        throw new InvalidRequestException(problems);
    }

    /** Reads a single address, as clients of dqlite-vip send it. {@code field} is its name in the body. */
    VipDefinition definition(String field, String address) throws InvalidRequestException, ClusterUnavailableException {
        try {
            VipAddressSyntax.check(address);
        } catch (VipAddressException e) {
            throw new InvalidRequestException(field, e.reason(), String.valueOf(e.getMessage()));
        }
        VipDefinition definition = VipDefinition.of(VipAddress.parse(address));
        for (FieldProblem problem : ofNodeAddresses(definition)) {
            throw new InvalidRequestException(field, problem.reason(), problem.message());
        }
        return definition;
    }

    private List<FieldProblem> ofNodeAddresses(VipDefinition definition) throws ClusterUnavailableException {
        Set<InetAddress> taken = nodeAddresses.get();
        List<FieldProblem> problems = new ArrayList<>();
        List<VipAddress> addresses = definition.addresses();
        for (int i = 0; i < addresses.size(); i++) {
            if (taken.contains(addresses.get(i).ip())) {
                problems.add(new FieldProblem(
                        addresses.size() == 1 ? "address" : "addresses[" + i + "]",
                        ProblemReason.NODE_ADDRESS,
                        "'" + addresses.get(i)
                                + "': this address belongs to a cluster node. Choose an unused address"));
            }
        }
        return problems;
    }
}
