package dev.quorumvip.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.net.rest.FakeRecoveryPlane;
import dev.quorumvip.agent.net.rest.RunningServer;
import dev.quorumvip.cli.Execution;
import dev.quorumvip.cli.QuorumVip;
import dev.quorumvip.cli.connection.SlowAgent;
import dev.quorumvip.cli.terminal.Confirmation;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

@Timeout(180)
class RecoverCommandTest {
    private final RunningServer server = new RunningServer();
    private final FakeRecoveryPlane agent = server.plane.recovery();

    /** @param answer empty without a terminal */
    private record User(Optional<Boolean> answer) implements Confirmation {
        @Override
        public boolean canAsk() {
            return answer.isPresent();
        }

        @Override
        public boolean agrees(String question) {
            return answer.orElseThrow();
        }
    }

    @AfterEach
    void close() {
        server.close();
    }

    private Execution recover(Optional<Boolean> answer, String... options) {
        agent.successor = String.valueOf(server.plane.standing().clusterId());
        return Execution.run(
                QuorumVip.configured(new CommandLine(new RecoverCommand(new User(answer)))),
                Stream.concat(Stream.of("--http", server.hostPort()), Stream.of(options))
                        .toArray(String[]::new));
    }

    @Test
    void showsTheRisksAndRecoversOnceTheUserAgrees() {
        Execution done = recover(Optional.of(true));

        done.succeeded();
        assertThat(done.out()).contains("10.0.0.2:8800", "WARNING: make sure", "quorumvip recover --rejoin");
        assertThat(agent.recovered).containsExactly(FakeRecoveryPlane.LOST);
    }

    @Test
    void aRejoinNamesWhatItDiscardsAndWhereThatIsSaved() {
        define("same", "10.0.0.1/24");
        define("changed", "10.0.0.2/24");
        define("created", "10.0.0.3/24");
        agent.onRejoin = () -> {
            server.plane.specs.remove("created");
            define("changed", "10.0.0.4/24");
            define("deleted", "10.0.0.5/24");
        };

        Execution done = recover(Optional.empty(), "--rejoin");

        done.succeeded();
        assertThat(done.out())
                .contains("quorumvip apply -f /data/former-vips-11.yaml")
                .containsPattern("changed +differs in addresses")
                .containsPattern("created +missing from the cluster")
                .containsPattern("deleted +only in the cluster")
                .doesNotContain("same");
    }

    @Test
    void asksASlowAgentAgainButNotForEver() {
        agent.tooSlowFor.set(SlowAgent.MOST_ATTEMPTS);
        Execution failed = recover(Optional.of(true));
        assertThat(failed.code()).isEqualTo(1);
        assertThat(failed.err()).contains("its disk is slow");
        assertThat(agent.recovered).isEmpty();

        agent.tooSlowFor.set(SlowAgent.MOST_ATTEMPTS - 1);
        recover(Optional.of(true)).succeeded();
        assertThat(agent.recovered).containsExactly(FakeRecoveryPlane.LOST);

        agent.tooSlowFor.set(1);
        recover(Optional.empty(), "--rejoin").succeeded();
    }

    private void define(String name, String address) {
        server.plane.specs.put(name, VipDefinition.of(VipAddress.parse(address)));
    }

    @Test
    void changesNothingWithoutConsent() {
        assertThat(recover(Optional.of(false)).code()).isEqualTo(1);
        assertThat(recover(Optional.empty()).code()).isEqualTo(2);
        assertThat(recover(Optional.empty(), "--dry-run", "--yes").code()).isZero();
        assertThat(recover(Optional.empty(), "--dry-run", "--rejoin").code()).isEqualTo(2);
        assertThat(agent.recovered).isEmpty();
    }

    @Test
    void doesNotAskWhileAMajorityAnswers() {
        agent.majorityAnswers = true;

        Execution refused = recover(Optional.empty());

        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("a majority of the voters answers");
    }
}
