package dev.quorumvip.agent.linux.nftables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The kernel is scripted, so no table is written. */
class TableKeeperTest {
    private static final String NOTHING = "";

    private final ScriptedKernel kernel = new ScriptedKernel();
    private final TableKeeper<String> keeper;

    TableKeeperTest() throws NetlinkException {
        keeper = new TableKeeper<>(kernel, "quorumvip_test_ports", "ports", "cannot write the tables", NOTHING) {
            @Override
            List<NftChange> tables(String content) {
                return List.of();
            }
        };
    }

    @AfterEach
    void close() {
        keeper.close();
    }

    @Test
    void repeatsAFailedRemovalUntilItSucceeds() {
        kernel.refuses = true;
        keeper.write(NOTHING);
        keeper.look();
        assertThat(keeper.problem()).isPresent();

        kernel.refuses = false;
        keeper.look();
        keeper.look();

        assertThat(kernel.committed).containsExactly(TableKeeper.GONE);
        assertThat(keeper.problem()).isEmpty();
    }

    @Test
    void repeatsARemovalAfterAnUnexpectedException() {
        kernel.crashes = true;
        assertThatThrownBy(() -> keeper.write(NOTHING)).isInstanceOf(IllegalStateException.class);

        kernel.crashes = false;
        keeper.look();

        assertThat(kernel.committed).containsExactly(TableKeeper.GONE);
    }

    private static final class ScriptedKernel implements NftTransactions {
        final List<List<NftChange>> committed = new ArrayList<>();
        boolean refuses;
        boolean crashes;

        @Override
        public OptionalInt commitUnlessMissing(List<NftChange> changes) throws NetlinkException {
            if (crashes) {
                throw new IllegalStateException("a bug");
            }
            if (refuses) {
                throw new NetlinkException(Errno.ENOBUFS, "commit");
            }
            committed.add(changes);
            return OptionalInt.empty();
        }

        @Override
        public void close() {}
    }
}
