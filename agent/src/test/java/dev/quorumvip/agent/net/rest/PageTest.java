package dev.quorumvip.agent.net.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.DefinitionWriter;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.runtime.metrics.AgentMetrics;
import dev.quorumvip.agent.status.Diagnosis;
import dev.quorumvip.agent.testkit.Ports;
import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.EventType;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.FenceLayer;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.LeaderStatus;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.NodeIdentity;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.QuorumState;
import dev.quorumvip.api.QuorumStatus;
import dev.quorumvip.api.RebalanceStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.api.SessionState;
import dev.quorumvip.api.SessionStatus;
import dev.quorumvip.api.Severity;
import dev.quorumvip.api.TimingStatus;
import dev.quorumvip.api.TransitionTimes;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.api.VipTransition;
import dev.quorumvip.testing.Browser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The page in a real Chromium. Skipped if there is none. */
@Timeout(300)
@SuppressWarnings("NullAway.Init") // the fields are set before each test
class PageTest {
    private static final Instant START = Instant.parse("2026-01-01T10:00:00Z");
    private static final String HEADLINE = "document.getElementById('headline').textContent";

    private static @Nullable Browser started;

    private final FakeControlPlane plane = new FakeControlPlane();
    private Browser browser;
    private RestServer server;

    @BeforeAll
    static void startBrowser() throws Exception {
        Optional<Path> driver = Browser.driver();
        assumeTrue(
                driver.isPresent(),
                "no chromedriver: install Debian's chromium-driver, or name one in CHROMEDRIVER, to test the page");
        started = new Browser(driver.get());
    }

    @AfterAll
    static void endBrowser() throws Exception {
        if (started != null) {
            started.close();
        }
    }

    @BeforeEach
    void open() throws Exception {
        browser = Objects.requireNonNull(started);
        server = serve(Ports.free());
        tell(status(vips(1, i -> 1)));
        browser.width(1200);
        assertThat(browser.complaints()).isNotNull();
        browser.open("http://127.0.0.1:" + server.address().getPort() + "/");
        browser.await(HEADLINE + " === 'All is well'");
    }

    @AfterEach
    void close() throws Exception {
        browser.open("about:blank");
        server.close();
    }

    @Test
    void showsHoldersAndWhetherAllIsWell() throws Exception {
        assertThat(machine(1)).contains("node-1", "answers", "serves this page", "vip-0", "10.0.0.0");
        assertThat(machine(2)).contains("node-2", "leads", "no virtual IP");
        assertThat(text("summary")).isEqualTo("1 virtual IP held. 3 of 3 machines answer.");
        assertThat(text("moves")).contains("node-3 → node-1", "down, cut off or suspended", "31 ms");

        tell(status(List.of(vip(0, 0))));
        browser.await(HEADLINE + " === 'Virtual IP vip-0 is on no machine'");
        assertThat(text("findings")).contains("no live member has been assigned yet");
        assertThat(browser.complaints()).as("errors in the browser").isEmpty();
    }

    @Test
    void showsHowManyFailuresAreSurvivedAndAtNoneWhatToDo() throws Exception {
        tell(surviving(new FailureTolerance(1, false, null)));
        browser.await("document.getElementById('summary').innerText.includes('The cluster survives 1 failure.')");
        assertThat(text("headline")).isEqualTo("All is well");

        tell(surviving(new FailureTolerance(0, false, "node-1 is the only voter; add a third machine")));
        browser.await(HEADLINE + " === 'The cluster survives 0 failures'");
        assertThat(text("findings")).contains("node-1 is the only voter; add a third machine");
    }

    private static NodeStatus surviving(FailureTolerance tolerance) {
        NodeStatus s = status(vips(1, i -> 1));
        return new NodeStatus(
                s.node(),
                s.clusterId(),
                s.state(),
                s.quorum(),
                s.leader(),
                s.voterSetVersion(),
                s.session(),
                s.timing(),
                s.fence(),
                s.rebalancing(),
                s.vips(),
                s.members(),
                s.warnings(),
                null,
                tolerance,
                List.of());
    }

    @Test
    void aPageOfAnotherSiteChangesNothing() throws Exception {
        int port = server.address().getPort();
        String drain = "/v1/members/node-2/drain";
        browser.open("http://foreign.test:" + port + "/livez");

        assertThat(fetched("http://127.0.0.1:" + port + drain, "method: 'POST', mode: 'no-cors', body: 'x'"))
                .as("sent; the page cannot read the status")
                .isZero();
        assertThat(fetched(drain, "method: 'POST'")).isEqualTo(403);
        assertThat(fetched("/v1/vips/web", "method: 'PUT', body: JSON.stringify({address: '10.0.0.5/24'})"))
                .isEqualTo(403);
        assertThat(fetched("/v1/members/node-3", "method: 'DELETE'")).isEqualTo(403);
        assertThat(plane.asked).isEmpty();
        assertThat(plane.specs).isEmpty();

        browser.open("http://127.0.0.1:" + port + "/livez");
        assertThat(fetched(drain, "method: 'POST'")).isEqualTo(202);
    }

    /** The status of a request by the open page. */
    private int fetched(String url, String options) throws Exception {
        return browser.run("return fetch('" + url + "', {" + options + "}).then(response => response.status)")
                .asInt(-1);
    }

    @Test
    void showsNewEventsImmediately() throws Exception {
        tell(status(vips(1, i -> 2)));
        plane.events.append(
                7,
                List.of(new ClusterEvent(
                        "7-1",
                        START.plusSeconds(60),
                        EventType.VIP_TIMING,
                        "vip-0",
                        null,
                        "node-1",
                        "node-2",
                        "NODE_STOPPING",
                        new TransitionTimes(0, null, 4, 11, 17L, null, null),
                        null)));

        browser.await("document.getElementById('moves').innerText.includes('17 ms')");
        browser.await("document.querySelectorAll('.machine')[1].innerText.includes('vip-0')");
    }

    @Test
    void showsHtmlInNamesAsText() throws Exception {
        String hostile = "<img src=x onerror=\"document.title='broken'\">";
        NodeStatus well = status(vips(1, i -> 1));
        NodeStatus status = new NodeStatus(
                well.node(),
                well.clusterId(),
                well.state(),
                well.quorum(),
                well.leader(),
                3,
                well.session(),
                well.timing(),
                well.fence(),
                well.rebalancing(),
                List.of(vip(hostile, 0, 1)),
                List.of(member(1, hostile), member(2, "node-2")),
                List.of(),
                null,
                null,
                null);
        tell(Diagnosis.of(
                status,
                List.of(Finding.of(Severity.WARNING, "TEST", hostile, "").about(hostile))));

        browser.await("document.getElementById('vips').innerText.includes('<img src=x')");
        assertThat(machine(1)).contains(hostile);
        assertThat(text("findings")).contains(hostile);
        assertThat(browser.run("return document.querySelectorAll('img').length").asInt())
                .isZero();
        assertThat(browser.run("return document.title").asText()).isNotEqualTo("broken");
    }

    @Test
    void showsThatTheAgentIsDownAndRecoversWithIt() throws Exception {
        int port = server.address().getPort();
        server.close();
        browser.await(HEADLINE + " === 'This agent does not answer'");
        assertThat(text("summary")).contains("may be out of date");

        // An agent that has just started has no copy of the log yet, and refuses to report events.
        plane.followsLog = false;
        server = serve(port);
        browser.await(HEADLINE + " === 'All is well'");
        plane.followsLog = true;
        plane.moved(9, "after-restart", "by hand");
        browser.await("document.getElementById('moves').innerText.includes('after-restart')");
    }

    /** Only what has changed is drawn again. */
    @Test
    void redrawsOnlyChangesAmongAThousandVips() throws Exception {
        tell(status(vips(1000, i -> 1 + i % 3)));
        browser.await("document.querySelectorAll('#vips li').length === 1000");
        browser.run("""
                window.touched = 0;
                new MutationObserver(changes => window.touched += changes.length)
                    .observe(document.getElementById('vips'), {subtree: true, childList: true, characterData: true});
                """);
        tell(status(vips(1000, i -> i == 500 ? 2 : 1 + i % 3)));
        browser.await("window.touched > 0");
        assertThat(browser.run("return window.touched").asInt()).isLessThan(10);

        browser.run("const f = document.getElementById('filter'); f.value = 'vip-77';"
                + " f.dispatchEvent(new Event('input'))");
        assertThat(browser.run("return document.querySelectorAll('#vips li:not([hidden])').length")
                        .asInt())
                .isEqualTo(11);
    }

    @Test
    void fitsAPhoneAndHasADarkScheme() throws Exception {
        browser.width(360);
        assertThat(browser.run("return document.documentElement.scrollWidth").asInt())
                .isLessThanOrEqualTo(360);
        String background = "return getComputedStyle(document.body).backgroundColor";
        browser.colours("light");
        String day = browser.run(background).asText();
        browser.colours("dark");
        assertThat(browser.run(background).asText()).isNotEqualTo(day);
    }

    private void tell(NodeStatus status) {
        plane.told = Optional.of(status.verdict() == null ? Diagnosis.of(status, List.of()) : status);
    }

    private RestServer serve(int port) throws IOException {
        RestServer serving = new RestServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                plane,
                AgentMetrics.newRegistry(),
                Optional.empty(),
                Optional.empty());
        serving.start();
        return serving;
    }

    private String text(String id) throws Exception {
        return browser.run("return document.getElementById('" + id + "').innerText")
                .asText();
    }

    private String machine(int number) throws Exception {
        return browser.run("return document.querySelectorAll('.machine')[" + (number - 1) + "].innerText")
                .asText();
    }

    private static NodeStatus status(List<VipStatus> vips) {
        return new NodeStatus(
                new NodeIdentity(1, "node-1", "192.0.2.1:8800", "1.2.3", START),
                "c1",
                MembershipState.MEMBER,
                new QuorumStatus(QuorumState.CONFIRMED, 12L),
                new LeaderStatus(2, "node-2", 4),
                3,
                new SessionStatus(5, SessionState.OPEN, 420),
                new TimingStatus("balanced", 500, 100, 505),
                List.of(new FenceLayer("timer", true, "the agent removes the address")),
                new RebalanceStatus(0, 0),
                vips,
                List.of(member(1, "node-1"), member(2, "node-2"), member(3, "node-3")),
                List.of(),
                null,
                null,
                null);
    }

    private static MemberStatus member(long id, String name) {
        String address = "192.0.2." + id + ":8800";
        return new MemberStatus(
                id,
                name,
                address,
                Role.VOTER,
                Map.of(),
                List.of(),
                false,
                SessionState.OPEN,
                true,
                id == 1,
                null,
                null);
    }

    /** @param holder the id of each one's holder */
    private static List<VipStatus> vips(int count, IntFunction<Integer> holder) {
        return IntStream.range(0, count).mapToObj(i -> vip(i, holder.apply(i))).toList();
    }

    private static VipStatus vip(int number, long holder) {
        return vip("vip-" + number, number, holder);
    }

    /** @param holder the id of the node that holds it, or 0 */
    private static VipStatus vip(String name, int number, long holder) {
        String address = "10.0." + number / 250 + "." + number % 250 + "/16";
        return new VipStatus(
                name,
                1,
                List.of(address),
                DefinitionWriter.write(VipDefinition.of(VipAddress.parse(address))),
                holder == 0 ? VipState.UNASSIGNED : VipState.HELD,
                holder == 0
                        ? null
                        : new HolderStatus(holder, "node-" + holder, "eth0", "02:00:00:00:00:0c", START, null),
                false,
                List.of(),
                null,
                List.of(),
                new VipTransition(
                        "node-3",
                        "node-1",
                        "SESSION_EXPIRED",
                        START,
                        31L,
                        new TransitionTimes(0, 9L, 14, 29, 31L, null, null)),
                1);
    }
}
