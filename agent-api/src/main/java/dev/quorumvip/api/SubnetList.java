package dev.quorumvip.api;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The subnets in which this machine has an address of its own, by interface name.
 *
 * @param subnets Subnets such as 192.0.2.0/24.
 */
public record SubnetList(Map<String, List<String>> subnets) {
    public SubnetList {
        subnets = Collections.unmodifiableMap(new TreeMap<>(subnets));
    }
}
