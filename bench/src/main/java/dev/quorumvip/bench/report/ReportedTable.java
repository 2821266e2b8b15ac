package dev.quorumvip.bench.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** A Markdown table that compares the outage that a system reported with the one that the client saw. */
public final class ReportedTable {
    /** A report is close if it is within this of the client's outage, or within {@link #CLOSE_SHARE} of it. */
    private static final double CLOSE_MILLIS = 100;

    private static final double CLOSE_SHARE = 0.2;

    private final Map<List<String>, List<Measured>> trials = new LinkedHashMap<>();

    public ReportedTable(List<Measured> all) {
        all.forEach(each -> trials.computeIfAbsent(List.of(each.event(), each.system()), key -> new ArrayList<>())
                .add(each));
        trials.values().removeIf(some -> withReport(some).isEmpty());
    }

    /** Whether it has no rows. */
    public boolean isEmpty() {
        return trials.isEmpty();
    }

    public String markdown() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("fault", "system", "client, median ms", "reported", "largest error", "within 100 ms or 20 %"));
        trials.forEach((what, some) -> rows.add(row(what, some)));
        return AlignedTable.markdown(rows, 2);
    }

    /** A trial without a report counts as not close. */
    private static List<String> row(List<String> what, List<Measured> all) {
        List<Measured> some = withReport(all);
        long close = some.stream()
                .filter(each -> error(each) <= Math.max(CLOSE_MILLIS, CLOSE_SHARE * seen(each)))
                .count();
        return List.of(
                what.get(0),
                what.get(1),
                rounded(statistics(some, ReportedTable::seen).median()),
                rounded(statistics(some, ReportedTable::reported).median()),
                rounded(statistics(some, ReportedTable::error).max()),
                close + " of " + all.size());
    }

    private static List<Measured> withReport(List<Measured> all) {
        return all.stream().filter(each -> each.reported().isPresent()).toList();
    }

    private static Statistics statistics(List<Measured> all, Function<Measured, Double> millis) {
        return new Statistics(all.stream().map(millis).toList());
    }

    private static double seen(Measured trial) {
        return Summary.millis(trial.sight().outage());
    }

    private static double reported(Measured trial) {
        return Summary.millis(trial.reported().orElseThrow());
    }

    private static double error(Measured trial) {
        return Math.abs(reported(trial) - seen(trial));
    }

    private static String rounded(double value) {
        return String.format(Locale.ROOT, "%.0f", value);
    }
}
