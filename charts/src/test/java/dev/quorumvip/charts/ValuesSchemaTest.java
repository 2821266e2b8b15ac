package dev.quorumvip.charts;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values that cannot be are refused with their name, before anything is installed. */
class ValuesSchemaTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "agent.interfaces=eth0 | interfaces",
                "agent.interface=a-name-that-is-too-long | interface",
                "agent.clusterPort=0 | clusterPort",
                "agent.restPort=high | restPort",
                "agent.maxVoters=4 | maxVoters",
                "agent.maxUnavailable=0 | maxUnavailable",
                "agent.minReadySeconds=-1 | minReadySeconds",
                "agent.failoverProfile=instant | failoverProfile",
                "agent.dataDirectory=var/lib | dataDirectory",
                "agent.terminationGracePeriodSeconds=1 | terminationGracePeriodSeconds",
                "operator.founders=2 | founders",
                "operator.replicas=0 | replicas",
                "image.digest=sha256:1 | digest",
                "image.pullPolicy=Sometimes | pullPolicy",
                "services.egressExcept[0]=web | egressExcept",
                "pools.lan.autoAssign=false | addresses",
                "pools.lan.adresses[0]=192.0.2.0/24 | adresses",
                "bgp.peers[0]=router | peers",
                "bgp.peers[0]=192.0.2.1 | localAs",
                "bgp.peerAs=4294967296 | peerAs",
                "tls.mode=none | mode",
                "tls.mode=existing | agentSecret",
                "tls.certManager.duration=long | duration",
                "clusterSecret.existingSecret=Not_A_Name | existingSecret",
            })
    void refusesAndNamesTheValue(String value, String name) {
        assertThatThrownBy(() -> Chart.render(value)).hasMessageContaining(name);
    }
}
