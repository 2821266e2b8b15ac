package dev.quorumvip.agent.linux.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.serving.ProgramRunner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AdministratorsTest {
    private static final long NOBODY = 65_534;
    private static final ProgramRunner PROGRAMS = Program.runner(System::nanoTime);

    @Test
    void areRootTheOwnUserAndTheMembersOfTheGroup() throws Exception {
        String group = PROGRAMS.run(
                        List.of("/usr/bin/id", "-gn", Long.toString(NOBODY)), Map.of(), Duration.ofSeconds(30))
                .reason()
                .replace("exit status 0: ", "")
                .strip();
        Administrators others = new Administrators(Set.of(1234L), group.substring(1), System::nanoTime, PROGRAMS);

        assertThat(new Administrators(Set.of(1234L), group, System::nanoTime, PROGRAMS).include(NOBODY))
                .isTrue();
        assertThat(others.include(0)).isTrue();
        assertThat(others.include(1234)).isTrue();
        assertThat(others.include(NOBODY)).isFalse();
        assertThat(others.include(4_000_000_000L)).as("a uid without a user").isFalse();
    }

    @Test
    void theUserWhoStartedTheAgentWithSudoIsOne() {
        assertThat(Administrators.starters(0, "1000")).containsOnly(0L, 1000L);
        assertThat(Administrators.starters(1000, "1000")).containsOnly(1000L);
        assertThat(Administrators.starters(7, null)).containsOnly(7L);
        assertThat(Administrators.starters(7, "")).containsOnly(7L);
    }

    @Test
    void aRemovalFromTheGroupIsNoticed() {
        AtomicLong clock = new AtomicLong();
        AtomicInteger status = new AtomicInteger();
        Administrators administrators = new Administrators(
                Set.of(1234L),
                "group",
                clock::get,
                (command, environment, timeout) -> new ProgramRunner.Ended(OptionalInt.of(status.get()), ""));
        assertThat(administrators.include(NOBODY)).isTrue();

        status.set(1);
        assertThat(administrators.include(NOBODY))
                .as("no program runs for each request")
                .isTrue();
        clock.addAndGet(Administrators.REMEMBER.toNanos());
        assertThat(administrators.include(NOBODY)).isFalse();
    }
}
