package dev.quorumvip.agent.status;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.DefinitionWriter;
import dev.quorumvip.agent.model.definition.Preemption;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.RebalanceStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.api.SessionState;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Which VIPs a node may hold, as its replica of the log or the leader has it. */
class DefinitionsFeedTest {
    private static final VipDefinition CHOOSY = VipDefinition.of(VipAddress.parse("192.0.2.50/24"))
            .placed(new TreeMap<>(Map.of("zone", "a")), new TreeMap<>(), new Preemption.Never());

    private static final Duration A_WHILE = Duration.ofSeconds(3);

    private final LoopBench bench = new LoopBench();
    private final ScriptedConsensus log = new ScriptedConsensus();
    private final List<Set<String>> learned = new ArrayList<>();
    private final AtomicLong votersIndex = new AtomicLong();
    private final DefinitionsFeed feed = new DefinitionsFeed(
            A,
            bench.loop,
            log,
            votersIndex::get,
            (known, all, upTo) -> learned.add(Set.copyOf(known.keySet())),
            macs -> {});

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void theLabelsInTheLogSayWhichWhoeverSetThem() {
        Sample.found(log);
        log.append(new Command.SetVip("web", CHOOSY));
        feed.observe(log.state());
        log.append(new Command.LabelMember(B, new TreeMap<>(Map.of("zone", "a"))));
        feed.observe(log.state());
        log.append(new Command.DescribeMember(A, new TreeMap<>(Map.of("zone", "a")), List.of()));
        feed.observe(log.state());
        log.append(new Command.LabelMember(A, new TreeMap<>(Map.of("zone", "b"))));
        feed.observe(log.state());
        feed.observe(log.state());
        assertThat(learned).containsExactly(Set.of(), Set.of("web"), Set.of());
    }

    @Test
    void aSpareAsksTheLeaderOnlyWhenTheLogHasGrown() {
        leaderHas(7, "web");
        votersIndex.set(7);
        bench.run(feed::start);
        bench.advance(A_WHILE);
        assertThat(log.queries()).isOne();

        leaderHas(8, "web", "db");
        votersIndex.set(8);
        bench.advance(A_WHILE);
        assertThat(log.queries()).isEqualTo(2);
        assertThat(learned).containsExactly(Set.of("web"), Set.of("web", "db"));
    }

    @Test
    void amongManyMembersASpareLearnsDefinitionsAtOnceAndMembersLater() {
        List<View> views = new ArrayList<>();
        feed.onLeaderView(views::add);
        log.answer(Json.bytes(viewOf(100, 7, "web")));
        votersIndex.set(7);
        bench.run(feed::start);

        View grown = viewOf(101, 8, "web", "db");
        log.answer(new DefinitionsQuery().answer(8, () -> grown));
        votersIndex.set(8);
        bench.advance(A_WHILE);
        assertThat(learned).containsExactly(Set.of("web"), Set.of("web", "db"));
        assertThat(views).extracting(view -> view.members().size()).containsExactly(100, 100);

        log.answer(Json.bytes(grown));
        bench.advance(Duration.ofSeconds(30));
        assertThat(log.queries()).isEqualTo(3);
        assertThat(feed.memberAddresses()).hasSize(101);
    }

    @Test
    void theLeaderComputesOneAnswerForEachLogIndex() {
        DefinitionsQuery query = new DefinitionsQuery();
        byte[] first = query.answer(7, () -> viewOf(100, 7, "web"));
        assertThat(query.answer(7, () -> viewOf(100, 7, "not asked for"))).isEqualTo(first);
        assertThat(query.answer(8, () -> viewOf(100, 8, "db"))).asString().contains("\"db\"");
    }

    private static View viewOf(int members, long index, String... names) {
        return new View(
                Stream.of(names).map(DefinitionsFeedTest::unassigned).toList(),
                IntStream.rangeClosed(1, members)
                        .mapToObj(id -> new MemberStatus(
                                id,
                                "m" + id,
                                "10.9.0." + id + ":8800",
                                Role.STAND_BY,
                                Map.of(),
                                List.of(),
                                false,
                                SessionState.OPEN,
                                true,
                                false))
                        .toList(),
                RebalanceStatus.OFF,
                null,
                index);
    }

    @Test
    void aSpareAsksAgainAfterAStaleAnswer() {
        leaderHas(7, "web");
        votersIndex.set(8);
        bench.run(feed::start);
        leaderHas(8, "web", "db");
        bench.advance(A_WHILE);
        assertThat(learned).containsExactly(Set.of("web"), Set.of("web", "db"));
    }

    @Test
    void aLeaderOfRelease010NamesNoIndexAndIsAskedEachSecond() {
        log.answer("{\"vips\":[],\"members\":[]}".getBytes(StandardCharsets.UTF_8));
        bench.run(feed::start);
        bench.advance(A_WHILE);
        assertThat(log.queries()).isEqualTo(4);
        assertThat(learned).as("the same definitions are learned once").containsExactly(Set.of());
    }

    /** The reader logs what it cannot read, which shows its thread. */
    @Test
    void theAnswerIsNotReadOnTheThreadThatRenewsTheLease() {
        List<String> threads = new CopyOnWriteArrayList<>();
        AppenderBase<ILoggingEvent> warnings = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                threads.add(event.getThreadName());
            }
        };
        Logger logger = (Logger) LoggerFactory.getLogger(DefinitionsFeed.class);
        warnings.start();
        logger.addAppender(warnings);
        try {
            CompletableFuture<byte[]> answer = new CompletableFuture<>();
            log.answer(answer);
            bench.run(feed::start);
            answer.complete("no JSON".getBytes(StandardCharsets.UTF_8));
            leaderHas(7, "web");
            bench.advance(A_WHILE);
        } finally {
            logger.detachAppender(warnings);
        }
        assertThat(threads).containsExactly(Thread.currentThread().getName());
        assertThat(learned).containsExactly(Set.of("web"));
    }

    private void leaderHas(long index, String... names) {
        List<VipStatus> vips =
                Stream.of(names).map(DefinitionsFeedTest::unassigned).toList();
        log.answer(Json.bytes(new View(vips, List.of(), RebalanceStatus.OFF, null, index)));
    }

    private static VipStatus unassigned(String name) {
        return new VipStatus(
                name,
                1,
                List.of(),
                DefinitionWriter.write(VipDefinition.of(VipAddress.parse("192.0.2.50/24"))),
                VipState.UNASSIGNED,
                null,
                false,
                List.of(),
                null,
                List.of(),
                null,
                0);
    }
}
