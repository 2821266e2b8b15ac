package dev.quorumvip.agent.model.check;

/** The method of an HTTP check. The request has no body. */
public enum HttpMethod {
    GET,
    HEAD,
    POST,
    OPTIONS
}
