package dev.quorumvip.bench.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class FailoverBenchTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--faults meteor | --faults: 'meteor' is unknown; there are kill, stop, link-down",
                "--profiles hasty | --profiles: 'hasty' is unknown; there are fast, balanced, conservative",
                "--against heartbeat | --against: 'heartbeat' is unknown; there are keepalived, kube-vip, metallb,",
                "--against release | --against: the release is not built",
                "--release HEAD~1 | --release: needs --against release",
                "--against kube-vip | --kube-vip: is missing",
                "--against kube-vip --kube-vip nowhere | --kube-vip: there is no nowhere",
                "--against kube-vip --kube-vip pom.xml | --kube-vip: pom.xml is not a program",
                "--against metallb --metallb-speaker src | --metallb-speaker: src is not a program",
                "--against metallb --metallb-speaker /bin/true | --metallb-crds: is missing",
                "--trials 0 | --trials: at least 1, not 0",
                "--slow-disk 0 | --slow-disk: from 1 to 1000 ms, not 0",
                "--trials many | --trials",
                "--in-a-row 0 | --in-a-row: at least 1, not 0",
                "--seed x | --seed"
            })
    void wrongArgumentIsNamedWithTheReason(String arguments, String message) {
        StringWriter errors = new StringWriter();
        CommandLine command = new CommandLine(new FailoverBench()).setErr(new PrintWriter(errors));
        assertThat(command.execute(arguments.split(" "))).isEqualTo(2);
        assertThat(errors.toString()).contains(message);
    }

    @Test
    void reportNamesTheCommitThatWasMeasured() {
        AgainstOptions options =
                CommandLine.populateCommand(new AgainstOptions(), "--against=release", "--release=HEAD~1");
        assertThat(options.words()).isEqualTo(" --against release --release HEAD~1");
    }

    @Test
    void everyMishapHasAKeyThatIsItsName() {
        assertThat(Mishap.keys())
                .isEqualTo(
                        "kill, stop, link-down, partition, cut-off, term, leader-kill, leader-holder-kill, leader-holder-link-down, application-kill, firewall-busy, firewall-busy-all, firewall-busy-kill, firewall-busy-link-down, cpu-busy");
        assertThat(Mishap.USUAL).doesNotContain(Mishap.CUT_OFF);
    }
}
