package dev.quorumvip.agent.quorum.recovery;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.finding.Outage;
import java.util.List;
import java.util.Optional;

/**
 * Finds members that run although they do not answer a survey. A notice of a recovery would not reach them either, so they would
 * go on serving beside the new cluster.
 */
record SilenceCheck(RecoveryProtocol.Host host) {
    /** Why the silence of these members does not show that they are lost. */
    record Sign(Outage.Kind kind, List<ClusterAddress> members) {}

    /** Call it once in a survey, when running members have had time to answer. */
    void probe(MemberSurvey survey) {
        host.probes().ifOwnAddressIsLost(survey::ownAddressIsLost);
        survey.voters().stream()
                .filter(voter -> !survey.reaches(voter))
                .forEach(voter -> host.probes().ifAccepts(voter, () -> survey.accepted(voter)));
    }

    /** Call it in each round: an agent that has lost its data accepts connections too. */
    void askStates(MemberSurvey survey) {
        survey.reachedByTcpOnly().forEach(host::askState);
    }

    Optional<Sign> in(MemberSurvey survey) {
        if (survey.isOwnAddressLost()) {
            return Optional.of(new Sign(Outage.Kind.ADDRESS_LOST, List.of()));
        }
        List<ClusterAddress> otherSecret = survey.members().stream()
                .filter(member -> !survey.reaches(member) && host.probes().hasOtherSecret(member))
                .toList();
        if (!otherSecret.isEmpty()) {
            return Optional.of(new Sign(Outage.Kind.OTHER_SECRET, otherSecret));
        }
        List<ClusterAddress> tcpOnly = survey.reachedByTcpOnly().stream()
                .filter(voter -> !host.isLost(voter))
                .toList();
        return tcpOnly.isEmpty() ? Optional.empty() : Optional.of(new Sign(Outage.Kind.TCP_ONLY, tcpOnly));
    }
}
