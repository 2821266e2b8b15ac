package dev.quorumvip.operator.service.plan;

import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.operator.vip.ServiceKey;
import java.util.List;

/** One thing to do for a Service. */
public sealed interface ServiceStep {
    /** Put our finalizer on it, before there is anything to clean up. */
    record Hold() implements ServiceStep {}

    /** Take our finalizer off it. */
    record Release() implements ServiceStep {}

    /** Create its VirtualIP, which is named after its owner. {@code sharedBy} is as in {@link RecordSharing}. */
    record Create(ServiceKey owner, List<String> pools, VirtualIPSpec spec, String sharedBy) implements ServiceStep {}

    /** Change its VirtualIP. */
    record Change(String vip, List<String> pools, VirtualIPSpec spec) implements ServiceStep {}

    /** Record on its VirtualIP which Services share it. */
    record RecordSharing(String vip, String sharedBy) implements ServiceStep {}

    /** Record its addresses in its annotation. */
    record Remember(List<String> addresses) implements ServiceStep {}

    /** Delete its VirtualIP. */
    record Delete(String vip) implements ServiceStep {}

    /** Delete a VirtualIP whose owner seems to be no more; it is to be asked for once again before. */
    record Collect(String vip) implements ServiceStep {}

    /** Have its status show these addresses. */
    record Show(List<String> addresses) implements ServiceStep {}

    /** Post an Event. A warning is repeated every half hour while it applies. */
    record Tell(boolean warning, String reason, String note) implements ServiceStep {}
}
