package dev.quorumvip.agent.model.protocol;

import java.util.HexFormat;

/** Packets for tests, written in hexadecimal with one string for each field. Spaces are ignored. */
public final class Hex {
    private Hex() {}

    public static byte[] bytes(String... fields) {
        return HexFormat.of().parseHex(String.join("", fields).replace(" ", ""));
    }
}
