package dev.quorumvip.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import org.junit.jupiter.api.Test;

class ClearCommandTest {
    @Test
    void asksForRootOnlyIfAPermissionIsMissing() {
        assertThat(ClearCommand.incomplete(new NetlinkException(Errno.EPERM, "remove a route")))
                .endsWith("Run the command as root, with CAP_NET_ADMIN");
        assertThat(ClearCommand.incomplete(new NetlinkException(Errno.EINVAL, "remove a route")))
                .doesNotContain("root");
    }
}
