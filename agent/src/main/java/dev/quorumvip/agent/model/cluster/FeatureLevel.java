package dev.quorumvip.agent.model.cluster;

/**
 * What the agents of a cluster can read, as one number: in the log, in snapshots and in datagrams. The cluster's level
 * is in the log and only ever rises, by itself, once every member can read the next one. Nothing that needs a higher
 * level is written before.
 *
 * <p><b>To add a field or a command that older agents cannot read</b>: if {@link #NEWEST} is the level of a release that
 * is out, add one to it and say here what is new. A new field
 * of a virtual IP gets its line in {@code VipDefinition.laterFields()}; for any other, {@code Command.neededLevel()} of
 * the command that has it returns the level. All checks follow from these two. A new field must be left out where it says
 * nothing ({@code @LeftOutWhenEmpty}), so that older agents go on reading what does not use it.
 *
 * <ul>
 *   <li>1: release 0.1.0.
 *   <li>2: release 0.2.0. The level itself is in the log ({@code raise-level}); virtual IPs have a {@code gateway}, {@code ports} and
 *       {@code egress}, and their health checks a {@code weight}; members can change their names;
 *       renewals count as Raft's heartbeats, and need not list their sender's VIPs.
 *   <li>3: release 0.3.0. Virtual IPs have up to 64 addresses, and {@code nodes}, as their checks do; a program may take longer than
 *       its check's interval. Held virtual IPs change under their grant, and may share a link-local address.
 *       Agents report that they stop, announce the settling of a single voter, and test each other's ports.
 *       Virtual IPs have {@code advertise} and {@code connections}.
 *       Agents report their findings, and the log says why a virtual IP stays ({@code record-stay}).
 *       Holders share the connections and neighbors of their virtual IPs.
 *       With a cluster secret, Raft accepts only TLS.
 *       Checks may be {@code listening} or {@code process} and have a {@code retryInterval}; timings include the detection.
 *   <li>4: release 0.4.0.
 *       A recovered cluster continues the grant numbers and revisions of the lost one.
 *       The copy of the definitions on a spare has the members' node IDs.
 *       Changes may have conditions ({@code expect-vip}, {@code expect-labels}).
 *       Agents report a failing provider program, and VIPs that follow another one in their /64.
 *       Virtual IPs have an {@code ownerKind}.
 *   <li>5: release 0.5.0.
 *       Agents report the steps of a takeover that fail in their rehearsal.
 *       Agents report the results of their rehearsals of a failover.
 * </ul>
 *
 * @param value 1 or more
 */
public record FeatureLevel(int value) implements Comparable<FeatureLevel> {
    /** What every agent can read. One that does not say its level can read no other. */
    public static final FeatureLevel FIRST = new FeatureLevel(1);

    public static final FeatureLevel SECOND = new FeatureLevel(2);
    public static final FeatureLevel THIRD = new FeatureLevel(3);
    public static final FeatureLevel FOURTH = new FeatureLevel(4);
    public static final FeatureLevel FIFTH = new FeatureLevel(5);

    /** The highest level that this program can read. */
    public static final FeatureLevel NEWEST = FIFTH;

    public FeatureLevel {
        if (value < 1) {
            throw new IllegalArgumentException("feature level " + value + " is below 1");
        }
    }

    /** Whether who can read this level can read {@code other}. */
    public boolean covers(FeatureLevel other) {
        return value >= other.value;
    }

    @Override
    public int compareTo(FeatureLevel other) {
        return Integer.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Integer.toString(value);
    }
}
