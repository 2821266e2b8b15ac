package dev.quorumvip.operator.sidecar.data;

import org.slf4j.Logger;

/** Logs what a container waits for, whenever that changes. */
public final class WaitLog {
    private final Logger log;
    private String reason = "";

    public WaitLog(Logger log) {
        this.log = log;
    }

    public void because(String why) {
        if (!why.equals(reason)) {
            reason = why;
            log.atInfo().addKeyValue("reason", why).log("waiting");
        }
    }

    public void over() {
        reason = "";
    }
}
