package dev.quorumvip.agent.net.rest;

import dev.quorumvip.api.Readiness;

/** What monitoring asks of a program. */
public interface Probes {
    /** Whether its threads make progress. Other machines make no difference. */
    boolean live();

    /** Whether it can do its work now: for an agent, take over a VIP. */
    Readiness ready();
}
