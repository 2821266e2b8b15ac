package dev.quorumvip.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AllocationPlannerTest {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
    private static final Pool FOUR = pool("four", "192.0.2.0/29");
    private static final Pool SIX = pool("six", "2001:db8::/64");

    private static Pool pool(String name, String... ranges) {
        return Pool.of(name, List.of(ranges), true, 0, new PoolAccess(Set.of(), Map.of(), false, Map.of(), false));
    }

    private static Pool restricted(String name, String range, Set<String> namespaces, Map<String, String> selector) {
        return Pool.of(name, List.of(range), true, 0, new PoolAccess(namespaces, Map.of(), false, selector, false));
    }

    private static Reservations reserving(Map<Address, String> nodes) {
        return new Reservations(nodes, Map.of(), Set.of(), () -> List.of(AddressRange.network("192.0.2.0/24")));
    }

    private static Pool onRequest(Pool pool) {
        return new Pool(pool.name(), pool.ranges(), pool.extent(), false, 0, pool.access());
    }

    private static Claim claim(String vip, String... addresses) {
        List<Address> all = Stream.of(addresses).map(Address::parse).toList();
        return new Claim(vip, all, all, Map.of(), Claim.Standing.ACCEPTED, NOON);
    }

    /** Builds a request, by default for one IPv4 address. */
    private static final class Asking {
        private final String vip;
        private Map<String, String> labels = Map.of();
        private List<Family> families = List.of(Family.IPV4);
        private boolean all = true;
        private List<String> wished = List.of();
        private Optional<String> pool = Optional.empty();
        private List<Address> shown = List.of();
        private Instant since = NOON;

        Asking(String vip) {
            this.vip = vip;
        }

        Asking labels(Map<String, String> these) {
            labels = these;
            return this;
        }

        Asking families(Family... these) {
            families = List.of(these);
            return this;
        }

        Asking whatThereIs() {
            all = false;
            return this;
        }

        Asking wishing(String... addresses) {
            wished = List.of(addresses);
            return this;
        }

        Asking from(String name) {
            pool = Optional.of(name);
            return this;
        }

        Asking showing(String... addresses) {
            shown = Stream.of(addresses).map(Address::parse).toList();
            return this;
        }

        Asking madeAfter(long seconds) {
            since = NOON.plusSeconds(seconds);
            return this;
        }

        AllocationRequest done() {
            return new AllocationRequest(
                    vip,
                    new Tenant("default", Map.of(), false),
                    labels,
                    families,
                    all,
                    wished,
                    pool,
                    shown,
                    List.of(),
                    since);
        }
    }

    private static Asking web() {
        return new Asking("web");
    }

    private static AllocationPlanner.Plan plan(List<Pool> pools, List<Claim> claims, List<AllocationRequest> requests) {
        return AllocationPlanner.plan(pools, claims, reserving(Map.of()), Set.of(), AddressHistory.NONE, requests);
    }

    private static Allocation answer(List<Pool> pools, List<Claim> claims, Asking asking) {
        return Objects.requireNonNull(
                plan(pools, claims, List.of(asking.done())).allocations().get(asking.vip));
    }

    private static void assertGiven(Allocation allocation, String... addresses) {
        assertThat(allocation).isInstanceOf(Allocation.Given.class);
        assertThat(allocation.addresses()).extracting(Address::toString).containsExactly(addresses);
    }

    private static void assertRefused(Allocation allocation, Refusal why, String message) {
        assertThat(allocation).isInstanceOfSatisfying(Allocation.Refused.class, refused -> {
            assertThat(refused.why()).isEqualTo(why);
            assertThat(refused.message()).isEqualTo(message);
        });
    }

    @Test
    void allocatesTheLowestFreeAddress() {
        List<Claim> claims = List.of(claim("a", "192.0.2.1"), claim("by-hand", "192.0.2.2", "2001:db8::1"));

        assertThat(answer(List.of(FOUR), claims, web()))
                .isEqualTo(new Allocation.Given(List.of(Address.parse("192.0.2.3")), List.of("four")));
    }

    @Test
    void givesNoAddressTwiceInOnePlan() {
        List<AllocationRequest> requests = IntStream.rangeClosed(1, 7)
                .mapToObj(i -> new Asking("s" + i).madeAfter(i).done())
                .toList();

        AllocationPlanner.Plan plan = plan(List.of(FOUR, pool("same", "192.0.2.0/29")), List.of(), requests);

        assertThat(plan.allocations().values().stream().flatMap(a -> a.addresses().stream()))
                .hasSize(6)
                .doesNotHaveDuplicates();
        assertRefused(
                Objects.requireNonNull(plan.allocations().get("s7")),
                Refusal.NO_ADDRESS_LEFT,
                "no IPv4 address is left in the VirtualIPPools 'four', 'same'");
        assertThat(plan.uses().get("four")).isEqualTo(new PoolUse(6, Map.of(Family.IPV4, 0L), List.of("same")));
    }

    @Test
    void onlyTheNarrowerPoolAssignsAnAddressButNoneIsTakenAway() {
        Pool reserved = restricted("theirs", "192.0.2.1-192.0.2.2", Set.of("b"), Map.of());
        List<Pool> pools = List.of(FOUR, reserved);

        assertGiven(answer(pools, List.of(), web()), "192.0.2.3");
        assertRefused(
                answer(pools, List.of(), web().wishing("192.0.2.1")),
                Refusal.POOL_NOT_ALLOWED,
                "192.0.2.1 belongs to the pool 'theirs', which this Service is not allowed to use");
        assertGiven(answer(pools, List.of(claim("web", "192.0.2.1")), web()), "192.0.2.1");
        assertGiven(answer(pools, List.of(claim("web", "192.0.2.1")), web().wishing("192.0.2.1")), "192.0.2.1");
    }

    /** The Services a, b and c have 192.0.2.1, .2 and .3; the numbers are those that they ask for. */
    @ParameterizedTest
    @CsvSource({"2, 1, 3, a", "2, 3, 1, a", "1, 3, 2, b", "2, 3, 3, ''", "2, 1, 1, ''", "2, 3, 4, ''", "2, 99, 3, ''"})
    void oneServiceReleasesItsAddressOnlyIfThatCompletesAnExchange(int a, int b, int c, String releasing) {
        List<Claim> claims = List.of(claim("a", "192.0.2.1"), claim("b", "192.0.2.2"), claim("c", "192.0.2.3"));
        List<AllocationRequest> requests = List.of(
                new Asking("a").wishing("192.0.2." + a).done(),
                new Asking("b").wishing("192.0.2." + b).done(),
                new Asking("c").wishing("192.0.2." + c).done());

        List<String> without = plan(List.of(FOUR), claims, requests).allocations().entrySet().stream()
                .filter(each -> each.getValue().addresses().isEmpty())
                .map(Map.Entry::getKey)
                .toList();

        assertThat(String.join(",", without)).isEqualTo(releasing);
    }

    @Test
    void theResultDoesNotDependOnTheInputOrder() {
        List<Pool> pools = new ArrayList<>(List.of(FOUR, SIX, pool("more", "198.51.100.0/24")));
        List<Claim> claims = new ArrayList<>(List.of(claim("s1", "192.0.2.2"), claim("x", "192.0.2.1")));
        List<AllocationRequest> requests = new ArrayList<>(IntStream.range(0, 20)
                .mapToObj(i -> new Asking("s" + i).madeAfter(i % 3).done())
                .toList());
        Map<String, Allocation> first = plan(pools, claims, requests).allocations();
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            Collections.shuffle(pools, random);
            Collections.shuffle(claims, random);
            Collections.shuffle(requests, random);
            assertThat(plan(pools, claims, requests).allocations())
                    .as("seed %s", seed)
                    .isEqualTo(first);
        }
    }

    @Test
    void keepsAServicesAddressEvenIfALowerOneIsFree() {
        assertGiven(answer(List.of(FOUR), List.of(claim("web", "192.0.2.5")), web()), "192.0.2.5");
        assertGiven(answer(List.of(onRequest(FOUR)), List.of(claim("web", "192.0.2.5")), web()), "192.0.2.5");
    }

    @Test
    void allocatesAnotherAddressWhenThePoolOfTheOldOneIsGone() {
        assertGiven(answer(List.of(FOUR), List.of(claim("web", "198.51.100.5")), web()), "192.0.2.1");
    }

    @Test
    void keepsAServicesAddressIfThereIsNoAlternative() {
        Allocation allocation = answer(List.of(), List.of(claim("web", "198.51.100.5")), web());

        assertRefused(allocation, Refusal.NO_POOL, "no VirtualIPPool assigns addresses to this Service automatically");
        assertThat(allocation.addresses()).containsExactly(Address.parse("198.51.100.5"));
    }

    @Test
    void restoresTheAddressInTheStatusIfItIsStillFree() {
        assertGiven(answer(List.of(FOUR), List.of(), web().showing("192.0.2.4")), "192.0.2.4");
        assertGiven(answer(List.of(FOUR), List.of(claim("a", "192.0.2.4")), web().showing("192.0.2.4")), "192.0.2.1");
        assertGiven(answer(List.of(FOUR), List.of(), web().showing("198.51.100.4")), "192.0.2.1");
    }

    @Test
    void movesTheYoungerOfTwoThatHaveTheSameAddress() {
        Address disputed = Address.parse("192.0.2.1");
        Claim older = new Claim("older", List.of(disputed), List.of(), Map.of(), Claim.Standing.OPEN, NOON);
        Claim younger =
                new Claim("younger", List.of(disputed), List.of(), Map.of(), Claim.Standing.OPEN, NOON.plusSeconds(1));
        List<AllocationRequest> both = List.of(new Asking("older").done(), new Asking("younger").done());

        Map<String, Allocation> allocations =
                plan(List.of(FOUR), List.of(younger, older), both).allocations();
        assertGiven(Objects.requireNonNull(allocations.get("older")), "192.0.2.1");
        assertGiven(Objects.requireNonNull(allocations.get("younger")), "192.0.2.2");

        Claim held = new Claim(
                "younger", List.of(disputed), List.of(disputed), Map.of(), Claim.Standing.OPEN, NOON.plusSeconds(1));
        allocations = plan(List.of(FOUR), List.of(held, older), both).allocations();
        assertGiven(Objects.requireNonNull(allocations.get("older")), "192.0.2.2");
        assertGiven(Objects.requireNonNull(allocations.get("younger")), "192.0.2.1");
    }

    @Test
    void movesTheRefusedServiceWhileTheAgentsStateIsUnknown() {
        List<Address> disputed = List.of(Address.parse("192.0.2.1"));
        Claim refused = new Claim("a", disputed, List.of(), Map.of(), Claim.Standing.REFUSED, NOON);
        Claim open = new Claim("b", disputed, List.of(), Map.of(), Claim.Standing.OPEN, NOON.plusSeconds(1));
        Claim accepted = new Claim("c", disputed, List.of(), Map.of(), Claim.Standing.ACCEPTED, NOON.plusSeconds(2));
        List<AllocationRequest> all =
                Stream.of("a", "b", "c").map(vip -> new Asking(vip).done()).toList();

        assertThat(plan(List.of(FOUR), List.of(refused, open), all.subList(0, 2))
                        .allocations()
                        .get("b"))
                .isEqualTo(new Allocation.Given(disputed, List.of("four")));
        assertThat(plan(List.of(FOUR), List.of(refused, open, accepted), all)
                        .allocations()
                        .get("c"))
                .isEqualTo(new Allocation.Given(disputed, List.of("four")));
    }

    @Test
    void doesNotAllocateAnAddressThatTheAgentsStillServe() {
        Claim changing = new Claim(
                "a",
                List.of(Address.parse("192.0.2.6")),
                List.of(Address.parse("192.0.2.1")),
                Map.of(),
                Claim.Standing.OPEN,
                NOON);

        assertGiven(answer(List.of(FOUR), List.of(changing), web()), "192.0.2.2");
    }

    @Test
    void allocatesRequestedAddressesFirst() {
        List<AllocationRequest> requests = List.of(
                new Asking("early").done(),
                new Asking("late").wishing("192.0.2.1").madeAfter(9).done());

        Map<String, Allocation> allocations = plan(
                        List.of(onRequest(pool("mine", "192.0.2.1/32")), FOUR), List.of(), requests)
                .allocations();

        assertGiven(Objects.requireNonNull(allocations.get("late")), "192.0.2.1");
        assertGiven(Objects.requireNonNull(allocations.get("early")), "192.0.2.2");
    }

    @Test
    void explainsARefusedRequestAndKeepsTheCurrentAddress() {
        List<Pool> pools = List.of(FOUR, restricted("theirs", "198.51.100.0/24", Set.of("b"), Map.of()));
        List<Claim> claims = List.of(claim("a", "192.0.2.1"), claim("web", "192.0.2.2"));

        Allocation taken = answer(pools, claims, web().wishing("192.0.2.1"));
        assertRefused(taken, Refusal.ADDRESS_TAKEN, "192.0.2.1 belongs to the VirtualIP 'a'");
        assertThat(taken.addresses()).containsExactly(Address.parse("192.0.2.2"));
        assertRefused(
                answer(pools, claims, web().wishing("203.0.113.1")),
                Refusal.OUTSIDE_POOLS,
                "203.0.113.1 is not in any VirtualIPPool");
        assertRefused(
                answer(pools, claims, web().wishing("192.0.2.0")),
                Refusal.INVALID_WISH,
                "192.0.2.0 is the network or broadcast address of a node's subnet");
        assertRefused(
                answer(pools, claims, web().wishing("198.51.100.1")),
                Refusal.POOL_NOT_ALLOWED,
                "198.51.100.1 belongs to the pool 'theirs', which this Service is not allowed to use");
        assertRefused(
                answer(pools, claims, web().wishing("192.0.2.3").from("theirs")),
                Refusal.POOL_NOT_ALLOWED,
                "this Service is not allowed to use the VirtualIPPool 'theirs'");
        assertRefused(
                answer(pools, claims, web().wishing("192.0.2.3", "192.0.2.4")),
                Refusal.INVALID_WISH,
                "a Service can request only one IPv4 address");
        assertRefused(
                answer(pools, claims, web().wishing("2001:db8::1")),
                Refusal.INVALID_WISH,
                "the Service requests 2001:db8::1, but its ipFamilies do not include IPv6");
        assertRefused(
                answer(pools, claims, web().wishing("web.example")),
                Refusal.INVALID_WISH,
                "'web.example' is not an IP address");
    }

    @Test
    void usesAManualPoolOnlyIfItIsRequestedByName() {
        List<Pool> pools = List.of(onRequest(FOUR));

        assertRefused(
                answer(pools, List.of(), web()),
                Refusal.NO_POOL,
                "no VirtualIPPool assigns addresses to this Service automatically");
        assertGiven(answer(pools, List.of(), web().from("four")), "192.0.2.1");
        assertRefused(
                answer(pools, List.of(), web().from("five")),
                Refusal.NO_SUCH_POOL,
                "the VirtualIPPool 'five' does not exist");
        assertGiven(
                answer(
                        List.of(FOUR, pool("new", "198.51.100.0/24")),
                        List.of(claim("web", "192.0.2.1")),
                        web().from("new")),
                "198.51.100.1");
    }

    @Test
    void prefersARestrictedPoolToAGeneralOne() {
        Pool own = restricted("zoo", "198.51.100.0/24", Set.of(), Map.of("tier", "front"));

        assertGiven(
                answer(List.of(FOUR, own), List.of(), web().labels(Map.of("tier", "front", "app", "web"))),
                "198.51.100.1");
        assertGiven(answer(List.of(FOUR, own), List.of(), web().labels(Map.of("tier", "back"))), "192.0.2.1");
    }

    @Test
    void allocatesOneAddressOfEachFamilyIfRequired() {
        Pool both = pool("both", "198.51.100.0/24", "2001:db8:1::/64");
        Asking dual = web().families(Family.IPV6, Family.IPV4);

        assertGiven(answer(List.of(FOUR, SIX), List.of(), dual), "2001:db8::1", "192.0.2.1");
        assertGiven(answer(List.of(both, FOUR, SIX), List.of(), dual), "2001:db8:1::1", "198.51.100.1");
        assertGiven(answer(List.of(FOUR, SIX), List.of(claim("web", "192.0.2.4")), dual), "2001:db8::1", "192.0.2.4");
        assertRefused(
                answer(List.of(FOUR), List.of(), dual),
                Refusal.NO_ADDRESS_LEFT,
                "no IPv6 address is left in the VirtualIPPool 'four'");
    }

    @Test
    void allocatesTheAvailableFamiliesIfDualStackIsPreferred() {
        Asking preferring = web().families(Family.IPV4, Family.IPV6).whatThereIs();

        assertGiven(answer(List.of(FOUR), List.of(), preferring), "192.0.2.1");
        assertGiven(answer(List.of(SIX), List.of(), preferring), "2001:db8::1");
        assertGiven(
                answer(List.of(FOUR, SIX), List.of(claim("web", "192.0.2.1")), preferring), "192.0.2.1", "2001:db8::1");
    }

    @Test
    void aDualStackServiceKeepsBothAddressesWhenOnePoolIsGone() {
        Asking preferring = web().families(Family.IPV4, Family.IPV6).whatThereIs();
        List<Claim> both = List.of(claim("web", "192.0.2.4", "2001:db8::4"));

        Allocation withoutSix = answer(List.of(FOUR), both, preferring);
        assertRefused(withoutSix, Refusal.NO_ADDRESS_LEFT, "no IPv6 address is left in the VirtualIPPool 'four'");
        assertThat(withoutSix.addresses()).extracting(Address::toString).containsExactly("192.0.2.4", "2001:db8::4");
        Allocation withoutFour = answer(List.of(SIX), both, preferring);
        assertRefused(withoutFour, Refusal.NO_ADDRESS_LEFT, "no IPv4 address is left in the VirtualIPPool 'six'");
        assertThat(withoutFour.addresses()).isEqualTo(withoutSix.addresses());
        assertGiven(
                answer(List.of(FOUR, pool("new", "2001:db8:1::/64")), both, preferring), "192.0.2.4", "2001:db8:1::1");
    }

    @Test
    void fulfilsARequestForOneFamilyWhileTheOthersPoolIsGone() {
        Asking wishing = web().families(Family.IPV4, Family.IPV6).whatThereIs().wishing("192.0.2.5");

        Allocation half = answer(List.of(FOUR), List.of(claim("web", "192.0.2.4", "2001:db8::4")), wishing);

        assertRefused(half, Refusal.NO_ADDRESS_LEFT, "no IPv6 address is left in the VirtualIPPool 'four'");
        assertThat(half.addresses()).extracting(Address::toString).containsExactly("192.0.2.5", "2001:db8::4");
        assertThat(half.pools()).startsWith("four");
    }

    @Test
    void releasesAFamilyWhenAPoolWithoutItIsRequested() {
        assertGiven(
                answer(
                        List.of(FOUR, SIX),
                        List.of(claim("web", "192.0.2.4", "2001:db8::4")),
                        web().families(Family.IPV4, Family.IPV6).whatThereIs().from("four")),
                "192.0.2.4");
    }

    @Test
    void releasesAFamilyThatTheServiceNoLongerHas() {
        assertGiven(answer(List.of(FOUR, SIX), List.of(claim("web", "192.0.2.1", "2001:db8::1")), web()), "192.0.2.1");
    }

    @Test
    @Timeout(60)
    void scalesToHugePoolsAndManyServices() {
        int many = 20_000;
        Pool huge = pool("huge", "2001:db8::/32", "10.0.0.0/8");
        List<Claim> claims = IntStream.rangeClosed(1, many)
                .mapToObj(i -> new Claim(
                        "v" + i,
                        List.of(huge.ranges().getFirst().first().plus(java.math.BigInteger.valueOf(i - 1))),
                        List.of(),
                        Map.of(),
                        Claim.Standing.OPEN,
                        NOON))
                .toList();
        List<AllocationRequest> requests = IntStream.rangeClosed(1, many)
                .mapToObj(i ->
                        new Asking("s" + i).families(Family.IPV4, Family.IPV6).done())
                .toList();

        AllocationPlanner.Plan plan = plan(List.of(huge), claims, requests);

        assertThat(new HashSet<>(plan.allocations().values())).hasSize(many);
        assertThat(plan.uses().get("huge"))
                .isEqualTo(new PoolUse(
                        3L * many, Map.of(Family.IPV4, (1L << 24) - 2 - many, Family.IPV6, Long.MAX_VALUE), List.of()));
    }

    @Test
    void skipsNodeAddressesAndReplacesOneThatTheAgentsRefuse() {
        Address first = Address.parse("192.0.2.1");
        Map<Address, String> nodes = Map.of(first, "the node 'n1'");
        Claim refused = new Claim("web", List.of(first), List.of(), Map.of(), Claim.Standing.REFUSED, NOON);

        for (List<Claim> claims : List.of(List.<Claim>of(), List.of(refused))) {
            AllocationPlanner.Plan plan = AllocationPlanner.plan(
                    List.of(FOUR), claims, reserving(nodes), Set.of(), AddressHistory.NONE, List.of(web().done()));
            assertGiven(Objects.requireNonNull(plan.allocations().get("web")), "192.0.2.2");
        }
        assertRefused(
                Objects.requireNonNull(AllocationPlanner.plan(
                                List.of(FOUR),
                                List.of(),
                                reserving(nodes),
                                Set.of(),
                                AddressHistory.NONE,
                                List.of(web().wishing("192.0.2.1").done()))
                        .allocations()
                        .get("web")),
                Refusal.ADDRESS_TAKEN,
                "192.0.2.1 belongs to the node 'n1'");
    }
}
