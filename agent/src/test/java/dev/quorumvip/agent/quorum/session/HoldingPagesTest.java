package dev.quorumvip.agent.quorum.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.protocol.Message.Holding;
import dev.quorumvip.agent.model.protocol.MessagePages;
import dev.quorumvip.agent.model.protocol.MessagePages.Page;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HoldingPagesTest {
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final int TWO_PAGES = MessagePages.MAX_HOLDINGS + 1;

    private final HoldingPages pages = new HoldingPages();
    private List<Holding> all = List.of();
    private long round;

    @Test
    void listsManyVipsThreeTimesAndThenEveryTwentySeconds() {
        hold(TWO_PAGES);
        assertThat(renewals(410)).isEqualTo("LLLLLL" + (".".repeat(199) + "LL").repeat(2) + "..");
    }

    @Test
    void listsThemAgainAtOnceAfterAChangeAndWhenAsked() {
        hold(5);
        assertThat(renewals(5)).isEqualTo("LLL..");
        hold(TWO_PAGES);
        assertThat(renewals(8)).isEqualTo("LLLLLL..");
        pages.listAgain();
        assertThat(renewals(8)).isEqualTo("LLLLLL..");
    }

    @Test
    void alwaysListsFewVipsOrNone() {
        assertThat(renewals(50)).isEqualTo("L".repeat(50));
        hold(4);
        assertThat(renewals(50)).isEqualTo("L".repeat(50));
    }

    private void hold(int count) {
        all = LongStream.rangeClosed(1, count)
                .mapToObj(grant -> new Holding(new GrantNumber(grant), 1, "eth0", 5))
                .toList();
        pages.hold(all);
    }

    /** An L for each renewal with the page of its round, and a dot for each that says nothing. */
    private String renewals(int count) {
        StringBuilder told = new StringBuilder();
        for (int i = 0; i < count; i++) {
            round++;
            Page<Holding> page = pages.next(round, round * INTERVAL.toNanos());
            if (page.equals(MessagePages.holding(all, round))) {
                told.append('L');
            } else {
                assertThat(page.entries()).isEmpty();
                assertThat(page.pages()).isGreaterThan(1);
                told.append('.');
            }
        }
        return told.toString();
    }
}
