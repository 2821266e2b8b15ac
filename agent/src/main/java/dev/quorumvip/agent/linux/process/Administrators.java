package dev.quorumvip.agent.linux.process;

import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.serving.ProgramRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Root, this process's user, the user who started it with sudo, and the members of one group. Safe for use by several threads. */
public final class Administrators {
    private static final Logger LOG = LoggerFactory.getLogger(Administrators.class);

    /** How long a change of the group may go unnoticed. */
    static final Duration REMEMBER = Duration.ofSeconds(5);

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** id(1) asks every configured user database, such as LDAP. The exit status says whether it names the group. */
    private static final String IS_MEMBER = "id -Gnz -- \"$1\" | grep -qxzF -- \"$2\"";

    private final Set<Long> users;
    private final String group;
    private final MonotonicClock clock;
    private final ProgramRunner programs;
    private final Map<Long, Boolean> members = new HashMap<>();
    private long forgottenAt;

    Administrators(Set<Long> users, String group, MonotonicClock clock, ProgramRunner programs) {
        this.users = users;
        this.group = group;
        this.clock = clock;
        this.programs = programs;
        this.forgottenAt = clock.nanos();
    }

    public static Administrators withGroup(String group, MonotonicClock clock) {
        return new Administrators(
                starters(Integer.toUnsignedLong(Libc.geteuid()), System.getenv("SUDO_UID")),
                group,
                clock,
                Program.runner(clock));
    }

    /** @param sudoUid what sudo(8) has put into the environment, which only whoever starts this process controls */
    static Set<Long> starters(long self, @Nullable String sudoUid) {
        return sudoUid != null && sudoUid.matches("[0-9]{1,10}")
                ? Set.copyOf(List.of(self, Long.parseLong(sudoUid)))
                : Set.of(self);
    }

    public boolean include(long uid) {
        if (uid == 0 || users.contains(uid)) {
            return true;
        }
        synchronized (this) {
            if (clock.nanos() - forgottenAt >= REMEMBER.toNanos()) {
                members.clear();
                forgottenAt = clock.nanos();
            }
            return members.computeIfAbsent(uid, this::isMember);
        }
    }

    private boolean isMember(long uid) {
        try {
            List<String> command = List.of("/bin/sh", "-c", IS_MEMBER, "sh", Long.toString(uid), group);
            return programs.run(command, Map.of(), TIMEOUT).status().orElse(1) == 0;
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("uid", uid)
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot run /bin/sh to look up a user's groups");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
