package dev.quorumvip.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;

/** Writes ASN.1 elements by the distinguished encoding rules (X.690), as far as certificates need them. */
public final class Der {
    /** RFC 5280 §4.1.2.5: until 2049 with two digits of the year, and from then on with four. */
    private static final Instant FOUR_DIGITS = Instant.parse("2050-01-01T00:00:00Z");

    private static final int SHORT_LENGTHS = 0x80;

    private Der() {}

    public static byte[] sequence(byte[]... elements) {
        return element(0x30, elements);
    }

    public static byte[] octets(byte[] value) {
        return element(0x04, value);
    }

    /** @param unused how many bits at the end do not count */
    public static byte[] bits(int unused, byte[] value) {
        return element(0x03, new byte[] {(byte) unused}, value);
    }

    public static byte[] integer(BigInteger value) {
        return element(0x02, value.toByteArray());
    }

    public static byte[] yes() {
        return element(0x01, new byte[] {(byte) 0xFF});
    }

    /** @param hex the identifier's content */
    public static byte[] identifier(String hex) {
        return element(0x06, HexFormat.of().parseHex(hex));
    }

    public static byte[] time(Instant time) {
        boolean four = !time.isBefore(FOUR_DIGITS);
        String text = DateTimeFormatter.ofPattern(four ? "uuuuMMddHHmmss'Z'" : "uuMMddHHmmss'Z'")
                .withZone(ZoneOffset.UTC)
                .format(time);
        return element(four ? 0x18 : 0x17, text.getBytes(StandardCharsets.US_ASCII));
    }

    /** One element: its tag, its length, and the parts of its content. */
    public static byte[] element(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (content.size() < SHORT_LENGTHS) {
            out.write(content.size());
        } else {
            byte[] length = BigInteger.valueOf(content.size()).toByteArray();
            int sign = length[0] == 0 ? 1 : 0;
            out.write(SHORT_LENGTHS | (length.length - sign));
            out.write(length, sign, length.length - sign);
        }
        out.writeBytes(content.toByteArray());
        return out.toByteArray();
    }
}
