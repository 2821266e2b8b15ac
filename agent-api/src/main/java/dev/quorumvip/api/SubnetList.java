package dev.quorumvip.api;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Body of {@code GET /v1/subnets}.
 *
 * @param subnets the subnets in which the answering machine has an address of its own, such as {@code 192.0.2.0/24}, by
 *     interface name
 */
public record SubnetList(Map<String, List<String>> subnets) {
    public SubnetList {
        subnets = Collections.unmodifiableMap(new TreeMap<>(subnets));
    }
}
