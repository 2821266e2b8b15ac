package dev.quorumvip.api;

/**
 * One of several problems in a request.
 *
 * @param field The invalid part of the request.
 * @param detail What was wrong, and how to correct it if that is known.
 */
public record FieldError(@Schema(example = "addresses[1]") String field, ProblemReason reason, String detail) {}
