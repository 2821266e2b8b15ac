package dev.quorumvip.elect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.quorumvip.elect.LocalHost.Place;
import dev.quorumvip.elect.consul.ConsulClient;
import dev.quorumvip.elect.consul.ConsulException;
import dev.quorumvip.elect.consul.ConsulTrouble;
import dev.quorumvip.elect.consul.ScriptedConsul;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SessionOpenerTest {
    private static final String A = "http://a:8500";
    private static final String B = "http://b:8500";
    private static final String SESSION = "{\"ID\":\"s-1\"}";

    private final ScriptedConsul script = new ScriptedConsul(A, B);

    @Test
    void refusesAKeyThatAnotherProgramsSessionHolds() {
        script.at(A, 200, "[{\"Flags\":0,\"Session\":\"s-9\"}]");
        assertThatThrownBy(opener("a")::open)
                .isInstanceOf(SessionOpener.KeyInUseException.class)
                .hasMessageContaining("s-9");
        assertThat(script.asked).allMatch(line -> line.startsWith("GET"));
    }

    @Test
    void recognizesPatronisKeyByItsSibling() throws Exception {
        ConsulClient consul = new ConsulClient(script, () -> 0, "service/pg/leader", "", Duration.ofSeconds(2));
        script.at(A, 200, "[{\"Flags\":0}]")
                .at(A, 404, "")
                .at(A, 403, "Permission denied")
                .at(B, 403, "Permission denied");
        assertThat(consul.isPatronisKey()).isTrue();
        assertThat(script.asked.getFirst()).contains("/v1/kv/service/pg/initialize?");
        assertThat(consul.isPatronisKey()).isFalse();
        assertThat(consul.isPatronisKey()).as("not readable").isFalse();
    }

    @Test
    void usesTheAgentOfThisMachineWhereverItIsAmongTheEndpoints() throws Exception {
        script.at(A, 404, "").at(B, 200, "").at(B, 200, "").at(B, 200, SESSION);
        assertThat(opener("b").open().endpoint()).isEqualTo(URI.create(B));
        assertThat(script.asked)
                .filteredOn(line -> line.contains(A))
                .as("the key")
                .hasSize(1);
    }

    /** Otherwise it would depend on another machine and the check there for as long as it exists. */
    @Test
    void usesNoOtherAgentWhileThatOfThisMachineIsDown() {
        script.failing(A, ConsulTrouble.UNREACHABLE).at(B, 404, "").failing(A, ConsulTrouble.UNREACHABLE);
        assertThat(opening(opener("a")).trouble()).isEqualTo(ConsulTrouble.UNREACHABLE);
        assertThat(script.asked).noneMatch(line -> line.contains(B + "/v1/agent"));
    }

    @Test
    void usesTheFirstAgentThatWorksIfNoneIsOnThisMachine() throws Exception {
        script.at(A, 404, "")
                .failing(A, ConsulTrouble.CERTIFICATE)
                .at(B, 200, "")
                .at(B, 200, "")
                .at(B, 200, SESSION);
        assertThat(opener("none").open().endpoint()).isEqualTo(URI.create(B));
    }

    /** The name may be this machine's. */
    @Test
    void usesNoOtherAgentWhileANameCannotBeResolved() {
        ConsulException why =
                opening(Openers.opener(script, host -> host.equals("b") ? Place.UNKNOWN : Place.ELSEWHERE));
        assertThat(why.trouble()).isEqualTo(ConsulTrouble.UNREACHABLE);
        assertThat(why).hasMessage("b cannot be resolved");
        assertThat(script.asked).isEmpty();
    }

    @Test
    void ignoresANameThatIsNeverResolved() throws Exception {
        SessionOpener opener = Openers.opener(script, host -> host.equals("b") ? Place.UNKNOWN : Place.ELSEWHERE);
        for (int lookup = 0; lookup < 5; lookup++) {
            assertThatThrownBy(opener::open).hasMessage("b cannot be resolved");
        }
        script.at(A, 404, "").at(A, 200, "").at(A, 200, "").at(A, 200, SESSION);
        assertThat(opener.open().endpoint()).isEqualTo(URI.create(A));
    }

    @Test
    void looksUpNoNameIfAnAddressIsThisMachines() throws Exception {
        String address = "http://[::1]:8500";
        ScriptedConsul consul = new ScriptedConsul(A, address);
        consul.at(A, 404, "").at(address, 200, "").at(address, 200, "").at(address, 200, SESSION);
        SessionOpener opener = Openers.opener(consul, host -> {
            assertThat(host).isEqualTo("[::1]");
            return Place.HERE;
        });
        assertThat(opener.open().endpoint()).isEqualTo(URI.create(address));
    }

    @Test
    void registersACheckAgainThatTheAgentHasLost() throws Exception {
        SessionOpener opener = opened();
        script.at(A, 500, "CheckID \"quorumvip-elect-life-alive\" does not have associated TTL")
                .at(A, 200, "")
                .at(A, 200, "");
        opener.alive();
        assertThat(script.asked.subList(4, 7))
                .satisfiesExactly(
                        pass -> assertThat(pass).contains("/check/pass/"),
                        register -> assertThat(register).contains("/service/register"),
                        pass -> assertThat(pass).contains("/check/pass/"));
    }

    @Test
    void keepsReportingAfterAReportWasRefused() throws Exception {
        SessionOpener opener = opened();
        script.at(A, 400, "another reason").at(A, 200, "");
        opener.alive();
        opener.alive();
        assertThat(script.asked.getLast()).contains("/check/pass/");
    }

    /** The rights in vip-elector's manual do not allow reading checks. */
    @Test
    void leavesACheckThatItsTokenCannotSeeToConsul() throws Exception {
        SessionOpener opener = Openers.opener(script, host -> Place.HERE, Optional.of("vip-http"));
        script.at(A, 404, "").at(A, 200, "{}").at(A, 403, "Permission denied").at(A, 200, SESSION);
        assertThat(opener.open().value()).isEqualTo("s-1");
        assertThat(script.asked.getLast()).contains("\"ServiceChecks\":[{\"ID\":\"vip-http\"}]");

        script.at(A, 403, "Permission denied")
                .at(A, 403, "Permission denied")
                .at(A, 500, "Missing check 'vip-http' registration");
        ConsulException refused = opening(opener);
        assertThat(refused.trouble()).isEqualTo(ConsulTrouble.CHECK_MISSING);
        assertThat(refused.text()).contains(". Consul refused the session: Missing check 'vip-http'", "service:read");
    }

    @Test
    void triesToRegisterALivenessCheckForEachSession() throws Exception {
        script.at(A, 404, "").at(A, 403, "Permission denied").at(A, 200, SESSION);
        SessionOpener opener = opener("a");
        opener.open();
        assertThat(script.asked.getLast()).contains("\"ServiceChecks\":[]");
        script.at(A, 200, "").at(A, 200, "").at(A, 200, SESSION);
        opener.open();
        assertThat(script.asked.getLast()).contains("quorumvip-elect-life-alive");
    }

    @Test
    void removesItsChecks() throws Exception {
        SessionOpener opener = opened();
        script.at(A, 200, "");
        opener.close();
        assertThat(script.asked.getLast()).endsWith("/v1/agent/service/deregister/quorumvip-elect-life");
    }

    @Test
    void aReportThatIsStillRunningDoesNotRegisterTheChecksAgain() throws Exception {
        SessionOpener opener = opened();
        script.meanwhile(A, opener::close)
                .at(A, 200, "")
                .at(A, 500, "CheckID \"quorumvip-elect-life-alive\" does not have associated TTL");
        opener.alive();
        opener.alive();
        assertThat(script.asked.getLast()).contains("/service/deregister/");
    }

    private SessionOpener opened() throws Exception {
        script.at(A, 404, "").at(A, 200, "").at(A, 200, "").at(A, 200, SESSION);
        SessionOpener opener = opener("a");
        opener.open();
        return opener;
    }

    private static ConsulException opening(SessionOpener opener) {
        return catchThrowableOfType(ConsulException.class, opener::open);
    }

    private SessionOpener opener(String thisMachine) {
        return Openers.opener(script, host -> host.equals(thisMachine) ? Place.HERE : Place.ELSEWHERE);
    }
}
