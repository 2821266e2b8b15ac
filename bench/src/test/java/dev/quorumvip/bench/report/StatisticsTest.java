package dev.quorumvip.bench.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatisticsTest {
    @Test
    void medianOfAnOddNumberIsTheMiddleOne() {
        assertThat(new Statistics(List.of(9, 1, 5)).median()).isEqualTo(5);
    }

    @Test
    void medianOfAnEvenNumberIsTheMeanOfTheMiddleTwo() {
        assertThat(new Statistics(List.of(9, 1, 5, 4)).median()).isEqualTo(4.5);
    }

    @Test
    void percentileIsByNearestRank() {
        Statistics twenty = new Statistics(IntStream.rangeClosed(1, 20).boxed().toList());
        assertThat(twenty.percentile(95)).isEqualTo(19);
        assertThat(twenty.max()).isEqualTo(20);
        assertThat(new Statistics(IntStream.rangeClosed(1, 21).boxed().toList()).percentile(95))
                .isEqualTo(20);
        assertThat(new Statistics(List.of(7)).percentile(95)).isEqualTo(7);
    }

    @Test
    void ratioOfMediansIsSurerWithMoreTrials() {
        Statistics.Interval few = spread(6).ratioOfMedians(spread(6));
        Statistics.Interval many = spread(600).ratioOfMedians(spread(600));
        assertThat(few.low()).isLessThan(many.low()).isLessThan(1);
        assertThat(few.high()).isGreaterThan(many.high()).isGreaterThan(1);
        assertThat(many.low()).isBetween(0.8, 1.0);
        assertThat(many.high()).isBetween(1.0, 1.25);
    }

    /** As many values from 50 to 150, equally far apart. */
    private static Statistics spread(int count) {
        return new Statistics(IntStream.range(0, count)
                .mapToObj(i -> 50 + 100.0 * i / (count - 1))
                .toList());
    }

    @Test
    void refusesAnEmptySample() {
        assertThatIllegalArgumentException().isThrownBy(() -> new Statistics(List.of()));
    }
}
