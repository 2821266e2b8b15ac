package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A member of the cluster.
 *
 * @param address host:port
 * @param labels The labels that a virtual IP's nodeSelector is matched against.
 * @param macs The MAC addresses of the member's interfaces. The list includes every interface that virtual IPs may use.
 * @param drained Whether the member is drained. A drained member hands over its virtual IPs and is not assigned new ones.
 * @param live Whether the member was heard from within the last two lease durations. Null if the answering node does not
 *     know.
 * @param self Whether the member is the answering node.
 * @param eligible Whether the member reports that it can hold virtual IPs. An eligible member has a working interface, is
 *     not a witness and is not stopping. Omitted if the member is not live.
 * @param proof The results of the member's rehearsals of a failover. Omitted if the member is not live or has not reported yet.
 */
public record MemberStatus(
        @Schema(min = 1, max = Schema.MAX_ID) long id,
        String name,
        String address,
        Role role,
        Map<String, String> labels,
        List<String> macs,
        boolean drained,
        SessionState session,
        @Nullable Boolean live,
        boolean self,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean eligible,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ProofStatus proof) {
    public MemberStatus {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
        macs = List.copyOf(macs);
    }

    /** The same member with other results of its rehearsals. */
    public MemberStatus withProof(@Nullable ProofStatus other) {
        return new MemberStatus(id, name, address, role, labels, macs, drained, session, live, self, eligible, other);
    }
}
