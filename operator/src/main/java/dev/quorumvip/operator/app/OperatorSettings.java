package dev.quorumvip.operator.app;

import dev.quorumvip.operator.secrets.SecretNames;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import dev.quorumvip.tls.TlsFiles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * All that the operator is told when it starts.
 *
 * @param namespace its own, where it keeps its Lease and its ConfigMap
 * @param identity its name among the replicas
 * @param agentNamespaces where agents' Pods may be
 * @param agentSelector which Pods are agents
 * @param agentRestPort where agents serve REST whose Pod does not say
 * @param founders how many agents found the cluster, if there are as many
 * @param zoneLabel the label of nodes over whose values founders are spread
 * @param moveControlPlane whether the annotation of a control plane's read-only VirtualIP moves its VIP
 * @param leaderElection whether it shares the work with other replicas; without, it acts at once
 * @param httpPort where it serves probes and metrics
 * @param tls its certificate, key and the CA's; empty for agents without TLS
 * @param services which Services are ours
 * @param egressExcept networks to which Pods never leave with their Service's address
 * @param secrets which Secrets it makes if they do not exist
 * @param tlsValidity of the certificates in them
 */
public record OperatorSettings(
        String namespace,
        String identity,
        Set<String> agentNamespaces,
        String agentSelector,
        int agentRestPort,
        int founders,
        String zoneLabel,
        boolean moveControlPlane,
        boolean leaderElection,
        int httpPort,
        Optional<TlsFiles> tls,
        ServicePolicy services,
        List<String> egressExcept,
        SecretNames secrets,
        Duration tlsValidity) {
    public OperatorSettings {
        agentNamespaces = Set.copyOf(agentNamespaces);
        egressExcept = List.copyOf(egressExcept);
    }
}
