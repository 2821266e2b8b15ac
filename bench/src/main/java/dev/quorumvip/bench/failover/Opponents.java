package dev.quorumvip.bench.failover;

import dev.quorumvip.bench.contender.Contender;
import java.util.List;
import java.util.function.Function;

/**
 * Who is measured in turn with our agents on plain machines.
 *
 * @param references the systems to which the outages are set in proportion
 * @param software what they are, with versions, one line each
 */
record Opponents(List<? extends Contender> contenders, List<String> references, List<String> software) {
    /** The settings of another program. Ours are set in proportion to each of them. */
    static Opponents rival(List<? extends Contender> settings, String... software) {
        return new Opponents(settings, settings.stream().map(Contender::label).toList(), List.of(software));
    }

    static Opponents together(List<Opponents> all) {
        return new Opponents(
                joined(all, Opponents::contenders),
                joined(all, Opponents::references),
                joined(all, Opponents::software));
    }

    private static <T> List<T> joined(List<Opponents> all, Function<Opponents, List<? extends T>> part) {
        return all.stream()
                .<T>flatMap(each -> part.apply(each).stream())
                .distinct()
                .toList();
    }
}
