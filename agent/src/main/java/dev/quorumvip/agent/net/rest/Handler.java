package dev.quorumvip.agent.net.rest;

/** Handles the requests of one route. Throws {@link ControlPlaneException} to reject one. */
@FunctionalInterface
interface Handler {
    Response handle(Request request) throws ControlPlaneException;
}
