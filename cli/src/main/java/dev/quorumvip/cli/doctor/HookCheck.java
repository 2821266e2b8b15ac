package dev.quorumvip.cli.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;

/**
 * Whether the agent can run a program of a hook, or the provider program.
 *
 * @param key the key of the agent's file that names it
 * @param dataDir the agent's user owns it, once the agent has run; {@code doctor} itself is mostly run by root
 */
record HookCheck(String what, String key, Path program, Optional<Path> dataDir) implements Check {
    HookCheck(String vip, Path program, Optional<Path> dataDir) {
        this("hook of " + vip, "hooks", program, dataDir);
    }

    @Override
    public CheckOutcome run() {
        if (!Files.isRegularFile(program)) {
            return CheckOutcome.fail(
                    what, program + " does not exist", "install the program, or correct '" + key + "'");
        }
        if (!Files.isExecutable(program)) {
            return CheckOutcome.fail(what, program + " cannot be executed", "chmod a+rx " + program);
        }
        try {
            if (dataDir.isPresent() && Files.exists(dataDir.get())) {
                return judge(attributes(dataDir.get()));
            }
            return new CheckOutcome(
                    CheckOutcome.Level.INFO,
                    what,
                    program + " is executable. Not checked: whether the agent's user can run it",
                    "run doctor again after the agent's first start");
        } catch (IOException e) {
            return CheckOutcome.warn(what, "cannot be checked: " + e.getMessage(), "run doctor as root");
        }
    }

    private CheckOutcome judge(PosixFileAttributes agent) throws IOException {
        for (Path path = program.toRealPath(); path != null; path = path.getParent()) {
            if (!mayPass(agent, attributes(path))) {
                return CheckOutcome.fail(
                        what,
                        program + " cannot be run by the agent's user, " + agent.owner() + ": " + path
                                + " denies access",
                        path.equals(program)
                                ? "chmod a+rx " + program
                                : "move the program to a directory that all users can read, such as /usr/local/sbin");
            }
        }
        return CheckOutcome.ok(what, program + " can be run");
    }

    /** By owner, group and mode. The user's further groups are not looked at. */
    private static boolean mayPass(PosixFileAttributes agent, PosixFileAttributes file) {
        PosixFilePermission needed = PosixFilePermission.OTHERS_EXECUTE;
        if (agent.owner().equals(file.owner())) {
            needed = PosixFilePermission.OWNER_EXECUTE;
        } else if (agent.group().equals(file.group())) {
            needed = PosixFilePermission.GROUP_EXECUTE;
        }
        return agent.owner().getName().equals("root") || file.permissions().contains(needed);
    }

    private static PosixFileAttributes attributes(Path path) throws IOException {
        return Files.readAttributes(path, PosixFileAttributes.class);
    }
}
