package dev.quorumvip.agent.serving.address;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.serving.address.VipRoute.ByGateway;
import dev.quorumvip.agent.serving.address.VipRoute.OnLink;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * What every {@link RouteTable} does; a subclass brings one of a machine that has the VIPs on an interface that is up,
 * and neither an address nor a route besides.
 */
public abstract class RouteTableContract {
    private static final int NO_SUCH_INTERFACE = 99_999;

    protected static final InetAddress VIP = ip("203.0.113.5");
    protected static final InetAddress VIP6 = ip("2001:db8:5::5");

    protected abstract RouteTable table();

    protected abstract int interfaceIndex();

    /** One VIP with what there is around it. */
    private record Place(
            InetAddress vip, OnLink subnet, InetAddress neighbour, ByGateway gateway, InetAddress farAway) {}

    private List<Place> both() {
        return List.of(
                new Place(
                        VIP,
                        new OnLink(interfaceIndex(), ip("203.0.113.0"), 24),
                        ip("203.0.113.77"),
                        new ByGateway(interfaceIndex(), VIP, ip("203.0.113.1")),
                        ip("198.51.100.7")),
                new Place(
                        VIP6,
                        new OnLink(interfaceIndex(), ip("2001:db8:5::"), 64),
                        ip("2001:db8:5::77"),
                        new ByGateway(interfaceIndex(), VIP6, ip("2001:db8:5::1")),
                        ip("2001:db8:ffff::7")));
    }

    @Test
    void anOnLinkRouteLeadsToNeighboursAlone() throws IOException {
        for (Place at : both()) {
            assertThat(table().nextHop(at.vip(), at.neighbour())).isEmpty();
            assertThat(table().addAll(List.of(at.subnet()))).isEmpty();
            assertThat(table().nextHop(at.vip(), at.neighbour()))
                    .contains(new NextHop(interfaceIndex(), Optional.empty(), true));
            assertThat(table().nextHop(at.vip(), at.farAway())).isEmpty();
            assertThat(table().removeAll(List.of(at.subnet()))).isEmpty();
            assertThat(table().nextHop(at.vip(), at.neighbour())).isEmpty();
        }
    }

    @Test
    void aGatewayLeadsToAllButNeighbours() throws IOException {
        for (Place at : both()) {
            assertThat(table().addAll(List.of(at.subnet(), at.gateway()))).isEmpty();
            assertThat(table().nextHop(at.vip(), at.neighbour()))
                    .contains(new NextHop(interfaceIndex(), Optional.empty(), true));
            assertThat(table().nextHop(at.vip(), at.farAway())).contains(by(at.gateway()));
            assertThat(table().removeAll(List.of(at.gateway()))).isEmpty();
            assertThat(table().nextHop(at.vip(), at.farAway())).isEmpty();
            assertThat(table().nextHop(at.vip(), at.neighbour())).isPresent();
        }
    }

    @Test
    void anotherGatewayTakesThePlaceOfTheFirst() throws IOException {
        for (Place at : both()) {
            ByGateway other = new ByGateway(interfaceIndex(), at.vip(), at.neighbour());
            assertThat(table().addAll(List.of(at.gateway()))).isEmpty();
            assertThat(table().addAll(List.of(other))).isEmpty();
            assertThat(table().nextHop(at.vip(), at.farAway())).contains(by(other));
            assertThat(table().removeAll(List.of(other))).isEmpty();
            assertThat(table().nextHop(at.vip(), at.farAway())).isEmpty();
        }
    }

    @Test
    void whatIsThereOrGoneAlreadyIsNoError() {
        for (Place at : both()) {
            List<VipRoute> all = List.of(at.subnet(), at.gateway());
            assertThat(table().removeAll(all)).isEmpty();
            assertThat(table().addAll(all)).isEmpty();
            assertThat(table().addAll(all)).isEmpty();
            assertThat(table().removeAll(all)).isEmpty();
            assertThat(table().removeAll(all)).isEmpty();
        }
    }

    @Test
    void oneThatIsRefusedKeepsNoneOfTheOthersOff() throws IOException {
        for (Place at : both()) {
            OnLink refused = new OnLink(
                    NO_SUCH_INTERFACE, at.subnet().subnet(), at.subnet().prefixLength());
            assertThat(table().addAll(List.of(refused, at.subnet()))).containsOnlyKeys(refused);
            assertThat(table().nextHop(at.vip(), at.neighbour())).isPresent();
        }
    }

    @Test
    void removesAllOfOurs() throws IOException {
        for (Place at : both()) {
            table().addAll(List.of(at.subnet(), at.gateway()));
        }
        table().removeOurs();
        for (Place at : both()) {
            assertThat(table().nextHop(at.vip(), at.neighbour())).isEmpty();
            assertThat(table().nextHop(at.vip(), at.farAway())).isEmpty();
        }
        table().removeOurs();
    }

    private NextHop by(ByGateway route) {
        return new NextHop(interfaceIndex(), Optional.of(route.gateway()), true);
    }

    protected static InetAddress ip(String text) {
        return InetAddress.ofLiteral(text);
    }
}
