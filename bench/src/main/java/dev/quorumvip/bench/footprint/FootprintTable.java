package dev.quorumvip.bench.footprint;

import dev.quorumvip.bench.report.Statistics;
import java.util.List;
import java.util.Locale;

/** The results as a table in Markdown. */
final class FootprintTable {
    private static final String HEAD = """
            | JVM | private MiB, median (max) of three | RSS MB, median (max) of three | idle CPU %, median (max) | one dead, median (max) | CPU in the first 30 s, s, median (max) | start to ready ms, median (max) | `status` ms, median (max) | `--version` ms, median (max) | JVM stops ms, p99 (max) |
            | --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |
            """;

    private final List<Footprint> measured;

    FootprintTable(List<Footprint> measured) {
        this.measured = measured;
    }

    @Override
    public String toString() {
        StringBuilder table = new StringBuilder(HEAD);
        for (Footprint footprint : measured) {
            table.append("| ")
                    .append(footprint.variant().label())
                    .append(" | ")
                    .append(medianAndMax("%.0f", footprint.privateMebibytes()))
                    .append(" | ")
                    .append(medianAndMax("%.0f", footprint.residentMegabytes()))
                    .append(" | ")
                    .append(medianAndMax("%.2f", footprint.processorPercent()))
                    .append(" | ")
                    .append(medianAndMax("%.1f", footprint.besideDeadPercent()))
                    .append(" | ")
                    .append(medianAndMax("%.1f", footprint.firstSeconds()))
                    .append(" | ")
                    .append(medianAndMax("%.0f", footprint.startMillis()))
                    .append(" | ")
                    .append(medianAndMax("%.0f", footprint.statusMillis()))
                    .append(" | ")
                    .append(medianAndMax("%.0f", footprint.versionMillis()))
                    .append(" | ")
                    .append(stops(footprint.stopMillis()))
                    .append(" |\n");
        }
        return table.toString();
    }

    private static String medianAndMax(String format, List<Double> sample) {
        if (sample.isEmpty()) {
            return "-";
        }
        Statistics statistics = new Statistics(sample);
        return String.format(Locale.ROOT, format + " (" + format + ")", statistics.median(), statistics.max());
    }

    private static String stops(List<Double> sample) {
        if (sample.isEmpty()) {
            return "none";
        }
        Statistics statistics = new Statistics(sample);
        return String.format(Locale.ROOT, "%.1f (%.1f)", statistics.percentile(99), statistics.max());
    }
}
