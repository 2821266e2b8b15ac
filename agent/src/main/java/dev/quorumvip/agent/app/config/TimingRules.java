package dev.quorumvip.agent.app.config;

import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.api.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Lease duration and renewal interval, each from the profile or given by itself, checked as a pair. */
final class TimingRules {
    private TimingRules() {}

    /** The timing; empty if it is wrong or, what the reader knows already, the profile is. */
    static Optional<LeaseTiming> read(SettingReader reader, Optional<FailoverProfile> profile) {
        Optional<LeaseTiming> usual = profile.map(FailoverProfile::timing);
        Optional<Duration> lease = reader.unlessGiven(
                ConfigKey.LEASE_DURATION, usual.map(LeaseTiming::leaseDuration), DurationText::parse);
        Optional<Duration> renew = reader.unlessGiven(
                ConfigKey.RENEW_INTERVAL, usual.map(LeaseTiming::renewInterval), DurationText::parse);
        if (lease.isEmpty() || renew.isEmpty()) {
            return Optional.empty();
        }
        List<LeaseTiming.Problem> problems = LeaseTiming.problems(lease.get(), renew.get());
        problems.forEach(problem -> report(reader, profile, problem));
        return problems.isEmpty() ? Optional.of(new LeaseTiming(lease.get(), renew.get())) : Optional.empty();
    }

    /** VIPs to begin with that need another timing would be on no node. */
    static void checkVips(SettingReader reader, LeaseTiming timing) {
        reader.yaml()
                .vips()
                .forEach((name, definition) -> definition
                        .failoverProfile()
                        .map(needed -> FailoverProfile.valueOf(needed.name()))
                        .filter(needed -> !needed.timing().equals(timing))
                        .ifPresent(needed -> reader.problem(
                                ConfigKey.FAILOVER_PROFILE,
                                YamlSettings.VIPS + "." + name + ".failoverProfile is "
                                        + needed.name().toLowerCase(Locale.ROOT) + ", which needs a lease of "
                                        + text(needed.timing())
                                        + ". This agent's lease is " + text(timing)
                                        + ". Change the agent's timing to match, or remove failoverProfile")));
    }

    private static String text(LeaseTiming timing) {
        return timing.leaseDuration().toMillis() + " ms, renewed every "
                + timing.renewInterval().toMillis() + " ms";
    }

    /** A number that comes from the profile can only be wrong together with one that was given: point at that one. */
    private static void report(SettingReader reader, Optional<FailoverProfile> profile, LeaseTiming.Problem problem) {
        ConfigKey key =
                problem.part() == LeaseTiming.Part.LEASE_DURATION ? ConfigKey.LEASE_DURATION : ConfigKey.RENEW_INTERVAL;
        if (reader.isGiven(key)) {
            reader.problem(key, problem.reason());
            return;
        }
        String profileName = profile.orElseThrow().name().toLowerCase(Locale.ROOT);
        reader.problem(
                ConfigKey.LEASE_DURATION,
                "this value also needs a shorter " + key.yaml() + ". With the profile '" + profileName + "', "
                        + key.yaml() + " " + problem.reason());
    }
}
