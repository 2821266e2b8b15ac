package dev.quorumvip.api;

/**
 * One of the mechanisms that stop serving an address when the lease ends.
 *
 * @param layer A short name, such as timer, nftables or address-lifetime.
 * @param armed Whether the mechanism would act now.
 * @param detail A human-readable description of what the mechanism does, or why it is not armed.
 */
public record FenceLayer(String layer, boolean armed, String detail) {}
