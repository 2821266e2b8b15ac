package dev.quorumvip.agent.model.protocol;

import dev.quorumvip.agent.model.protocol.ClientMessage.AskClients;
import dev.quorumvip.agent.model.protocol.ClientMessage.AskLocations;
import dev.quorumvip.agent.model.protocol.ClientMessage.Fate;
import dev.quorumvip.agent.model.protocol.ClientMessage.FormerClients;
import dev.quorumvip.agent.model.protocol.ClientMessage.ListPage;
import dev.quorumvip.agent.model.protocol.ClientMessage.ListStored;
import dev.quorumvip.agent.model.protocol.ClientMessage.Location;
import dev.quorumvip.agent.model.protocol.ClientMessage.Locations;
import dev.quorumvip.agent.model.protocol.ClientMessage.Released;
import java.util.List;

/** The byte form of a {@link ClientMessage}: one byte for its kind, then its fields as in {@link MessageCodec}. */
final class ClientCodec {
    private static final int LIST_PAGE = 1;
    private static final int LIST_STORED = 2;
    private static final int ASK_CLIENTS = 3;
    private static final int FORMER_CLIENTS = 4;
    private static final int ASK_LOCATIONS = 5;
    private static final int LOCATIONS = 6;

    private static final WireCodes<Fate> FATE =
            new WireCodes<>("fate", List.of(Fate.RETURNED, Fate.MOVED, Fate.DELETED));

    private ClientCodec() {}

    static void write(FieldWriter out, ClientMessage message) {
        switch (message) {
            case ListPage m -> {
                out.u8(LIST_PAGE, "kind").i64(m.list()).i64(m.version());
                page(out.u16(m.page()).u16(m.pages()), m.content());
            }
            case ListStored m -> out.u8(LIST_STORED, "kind").i64(m.list()).i64(m.version());
            case AskClients m -> out.u8(ASK_CLIENTS, "kind").i64(m.ownList()).list(m.addresses(), out::ip, "addresses");
            case FormerClients m -> page(out.u8(FORMER_CLIENTS, "kind"), m.content());
            case AskLocations m ->
                out.u8(ASK_LOCATIONS, "kind")
                        .i64(m.epoch())
                        .list(m.addresses(), each -> released(out, each), "addresses");
            case Locations m -> out.u8(LOCATIONS, "kind").list(m.locations(), each -> location(out, each), "locations");
        }
    }

    static ClientMessage read(FieldReader in) throws PacketFormatException {
        int kind = in.u8("kind");
        return switch (kind) {
            case LIST_PAGE ->
                new ListPage(in.i64("list"), in.i64("version"), in.u16("page"), in.u16("pages"), page(in));
            case LIST_STORED -> new ListStored(in.i64("list"), in.i64("version"));
            case ASK_CLIENTS -> new AskClients(in.i64("list"), in.list("addresses", () -> in.ip("address")));
            case FORMER_CLIENTS -> new FormerClients(page(in));
            case ASK_LOCATIONS -> new AskLocations(in.i64("epoch"), in.list("addresses", () -> released(in)));
            case LOCATIONS -> new Locations(in.list("locations", () -> location(in)));
            default -> throw new PacketFormatException("unknown kind " + kind, in.lastField());
        };
    }

    private static void page(FieldWriter out, ClientPage page) {
        out.u16(page.bytes().length).put(page.bytes());
    }

    private static ClientPage page(FieldReader in) throws PacketFormatException {
        int length = in.u16("length of page");
        if (length > ClientPage.MAX_BYTES) {
            throw new PacketFormatException("a page has " + length + " bytes", in.lastField());
        }
        return new ClientPage(in.bytes(length, "page"));
    }

    private static FieldWriter released(FieldWriter out, Released released) {
        return out.ip(released.ip()).i64(released.grant());
    }

    private static Released released(FieldReader in) throws PacketFormatException {
        return new Released(in.ip("address"), in.i64("grant number"));
    }

    private static void location(FieldWriter out, Location location) {
        released(out, location.address()).code(FATE, location.fate()).optional(location.holder(), out::address);
    }

    private static Location location(FieldReader in) throws PacketFormatException {
        return new Location(released(in), in.code(FATE), in.optional("holder", () -> in.address("holder")));
    }
}
