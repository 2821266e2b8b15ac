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
 * @param id its number, 1 to 2^53 - 1
 * @param name its name
 * @param address {@code host:port} it is reached by
 * @param role its part in the quorum
 * @param labels what virtual IPs may ask of a node
 * @param macs the MAC addresses of its interfaces, as far as they matter
 * @param drained whether it hands over what it has and is given nothing
 * @param session whether it has an open session in the lease protocol
 * @param live whether it was heard of within the lease duration; null when the answering node cannot tell
 * @param self whether it is the answering node
 * @param eligible whether it reports that it can hold virtual IPs at all: it is no witness, its interface works, and it is
 *     not stopping; null unless it is live, and from agents before 0.3.0
 */
public record MemberStatus(
        long id,
        String name,
        String address,
        Role role,
        Map<String, String> labels,
        List<String> macs,
        boolean drained,
        SessionState session,
        @Nullable Boolean live,
        boolean self,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean eligible) {
    public MemberStatus {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
        macs = List.copyOf(macs);
    }

    /** As in 0.2.0. */
    public MemberStatus(
            long id,
            String name,
            String address,
            Role role,
            Map<String, String> labels,
            List<String> macs,
            boolean drained,
            SessionState session,
            @Nullable Boolean live,
            boolean self) {
        this(id, name, address, role, labels, macs, drained, session, live, self, null);
    }
}
