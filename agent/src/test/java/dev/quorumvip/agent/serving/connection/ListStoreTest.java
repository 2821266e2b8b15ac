package dev.quorumvip.agent.serving.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.ClientMessage.ListPage;
import dev.quorumvip.agent.model.protocol.ClientPage;
import dev.quorumvip.agent.model.protocol.Clients;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.serving.connection.ListStore.Outcome;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ListStoreTest {
    private static final NodeId NODE = new NodeId(1);
    private static final InetAddress IP = InetAddress.ofLiteral("2001:db8::1");

    private final ListStore store = new ListStore();

    @Test
    void keepsAVersionUntilTheNextIsCompleteAndIgnoresOlderOnes() {
        assertThat(store.store(NODE, new ListPage(7, 1, 0, 1, page(1)), 0)).isEqualTo(Outcome.COMPLETE);
        assertThat(store.store(NODE, new ListPage(7, 2, 1, 2, page(3)), 0)).isEqualTo(Outcome.INCOMPLETE);
        assertThat(stored()).containsExactlyInAnyOrder(page(1), page(3));

        assertThat(store.store(NODE, new ListPage(7, 2, 0, 2, page(2)), 0)).isEqualTo(Outcome.COMPLETE);
        assertThat(store.store(NODE, new ListPage(7, 1, 0, 1, page(1)), 0)).isEqualTo(Outcome.INCOMPLETE);
        assertThat(stored()).containsExactly(page(2), page(3));

        store.expire(ListStore.KEPT.toNanos() + 1);
        assertThat(stored()).isEmpty();
    }

    @Test
    void whenFullOnlyListsOfSilentNodesMakeRoom() {
        for (int i = 0; i < ListStore.MOST_PAGES; i++) {
            store.store(NODE, new ListPage(1 + i / 1_024, 1, i % 1_024, 1_024, page(1)), 0);
        }
        ListPage another = new ListPage(9, 1, 0, 1, page(2));

        assertThat(store.store(NODE, another, 0)).isEqualTo(Outcome.NO_ROOM);
        assertThat(store.store(NODE, another, Duration.ofMinutes(1).toNanos())).isEqualTo(Outcome.COMPLETE);
        assertThat(stored()).containsExactly(page(2));
    }

    private List<ClientPage> stored() {
        return store.pagesExcept(NODE, 0);
    }

    private static ClientPage page(int port) {
        return ClientPage.of(new Clients(List.of(new Connection(IP, 80, IP, port)), List.of()))
                .getFirst();
    }
}
