package dev.quorumvip.agent.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;

class CausesTest {
    @Test
    void namesTheClassOnlyIfTheMessageIsNotEnough() {
        assertThat(Causes.text(new UncheckedIOException(new IOException("Bad checksum."))))
                .isEqualTo("Bad checksum");
        assertThat(Causes.text(new AccessDeniedException("/raft"))).isEqualTo("/raft: permission denied");
        assertThat(Causes.text(new EOFException())).isEqualTo("java.io.EOFException");
        assertThat(Causes.text(new IllegalStateException("7"))).isEqualTo("java.lang.IllegalStateException: 7");
    }

    @Test
    void removesThePrefixOfRatis() {
        assertThat(Causes.withoutPeer(new IOException("java.io.IOException from Server 7.1@group-1B2A: no: never")))
                .isEqualTo("no: never");
        assertThat(Causes.withoutPeer(new IOException("7.1@group-1B2A: no"))).isEqualTo("no");
        assertThat(Causes.withoutPeer(new IOException("no: never"))).isEqualTo("no: never");
    }
}
