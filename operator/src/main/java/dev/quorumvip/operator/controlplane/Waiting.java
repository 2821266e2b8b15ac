package dev.quorumvip.operator.controlplane;

import org.slf4j.Logger;

/** Logs what a container waits for, whenever that changes. */
final class Waiting {
    private final Logger log;
    private String reason = "";

    Waiting(Logger log) {
        this.log = log;
    }

    void because(String why) {
        if (!why.equals(reason)) {
            reason = why;
            log.atInfo().addKeyValue("reason", why).log("waiting");
        }
    }

    void over() {
        reason = "";
    }
}
