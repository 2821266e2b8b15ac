package dev.quorumvip.agent.linux.netlink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.testkit.ParserProperty;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NetlinkPropertyTest {
    private static final int RTM_NEWROUTE = 24; // linux/rtnetlink.h

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anyNotificationGivesAnEventOrARefusal(long seed) {
        List<byte[]> valid = List.of(
                address(Rtnetlink.RTM_NEWADDR, "192.0.2.10"),
                address(Rtnetlink.RTM_DELADDR, "2001:db8::10"),
                link(Rtnetlink.RTM_NEWLINK),
                link(Rtnetlink.RTM_DELLINK));

        ParserProperty.check(seed, valid, PacketFormatException.class::isInstance, datagram -> {
            boolean any = false;
            for (NetlinkMessage message : NetlinkMessage.parseAll(datagram)) {
                any |= RtnlNetworkEvents.event(message).isPresent();
            }
            return any;
        });
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anyRouteGivesAValueOrARefusal(long seed) {
        List<byte[]> valid = List.of(route("192.0.2.1"), route("2001:db8::1"));
        List<NetlinkChannel.Parser<?>> parsers = List.of(
                RouteMessage::parseNextHop,
                new RoutesInUse(List.of())::isUnusedRule,
                in -> RouteMessage.parse(in).isOthers(3));

        for (NetlinkChannel.Parser<?> parser : parsers) {
            ParserProperty.check(seed, valid, PacketFormatException.class::isInstance, datagram -> {
                for (NetlinkMessage message : NetlinkMessage.parseAll(datagram)) {
                    assertThat(parser.parse(message.payload())).isNotNull();
                }
                return true;
            });
        }
    }

    private static byte[] address(int type, String ip) {
        return new AddressMessage(InetAddress.ofLiteral(ip), 24, 0, 3, 0, AddressMessage.OUR_PROTOCOL, 5, 5)
                .write(new NetlinkWriter(type, 0))
                .toBytes(1);
    }

    private static byte[] link(int type) {
        return new NetlinkWriter(type, 0)
                .u32(0) // ifi_family and ifi_type
                .u32(3) // ifi_index
                .u32(Rtnetlink.IFF_UP)
                .u32(0) // ifi_change
                .attribute(Rtnetlink.IFLA_IFNAME, text("eth0"))
                .attribute(Rtnetlink.IFLA_ADDRESS, new byte[] {2, 0, 0, 0, 0, 1})
                .attributeU32(Rtnetlink.IFLA_MASTER, 2)
                .nested(Rtnetlink.IFLA_LINKINFO, info -> info.attribute(Rtnetlink.IFLA_INFO_SLAVE_KIND, text("bond")))
                .toBytes(1);
    }

    private static byte[] route(String gateway) {
        return new NetlinkWriter(RTM_NEWROUTE, 0)
                .bytes(new byte[12]) // struct rtmsg
                .attributeU32(Rtnetlink.RTA_OIF, 3)
                .attribute(Rtnetlink.RTA_GATEWAY, InetAddress.ofLiteral(gateway).getAddress())
                .attributeU8(Rtnetlink.FRA_PROTOCOL, AddressMessage.OUR_PROTOCOL)
                .toBytes(1);
    }

    private static byte[] text(String value) {
        return (value + "\0").getBytes(StandardCharsets.US_ASCII);
    }
}
