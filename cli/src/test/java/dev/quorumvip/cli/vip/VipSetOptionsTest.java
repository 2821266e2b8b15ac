package dev.quorumvip.cli.vip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.storage.definition.DefinitionFiles;
import dev.quorumvip.api.Json;
import dev.quorumvip.cli.QuorumVip;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class VipSetOptionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            --priority=n1= 010            | /priorities/n1           | 10
            --paused=Yes                  | /paused                  | true
            --paused=off                  | /paused                  | false
            --paused                      | /paused                  | true
            --port=443                    | /ports                   | ["443/TCP"]
            --preempt=ALWAYS              | /preemption/mode         | "always"
            --preempt=1m 30s              | /preemption/delay        | "90s"
            --node=n2,n1                  | /nodes                   | ["n1","n2"]
            --check=db=TCP://[::1]:5432   | /healthChecks/0/tcp/host | "::1"
            --check=web=listening:443     | /healthChecks/0/listening | {"port":443,"protocol":"tcp"}
            --check=dns=listening:[2001:db8::5]:53/UDP | /healthChecks/0/listening | {"port":53,"protocol":"udp","address":"2001:db8::5"}
            --check=web=listening://:80   | /healthChecks/0/interval | "100ms"
            --check=proxy=process:haproxy | /healthChecks/0/process  | {"name":"haproxy"}
            """)
    void acceptsTheSameFormatsAsAFile(String option, String field, String value) {
        VipSetOptions options = new VipSetOptions();
        QuorumVip.configured(new CommandLine(options)).parseArgs(option);
        assertThat(Json.tree(DefinitionFiles.complete(options.spec(List.of("192.0.2.5/24"))))
                        .at(field))
                .hasToString(value);
    }
}
