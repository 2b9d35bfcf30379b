package dev.heddle.report.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.report.explanation.LoadPlot.Series;
import dev.heddle.report.explanation.WorkloadPlot.Timed;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class WorkloadPlotTest {
    private static final long MILLI = 1_000_000;

    private static Timed replied(long beginMillis, long endMillis, boolean hasSucceeded) {
        return new Timed(beginMillis * MILLI, OptionalLong.of(endMillis * MILLI), hasSucceeded);
    }

    @Test
    void aSecondWithoutASuccessHasNoLatency() {
        LoadPlot plot = WorkloadPlot.of(List.of(replied(0, 2, true), replied(100, 104, true), replied(200, 290, true),
                replied(300, 2_300, true), replied(1_000, 1_500, false),
                new Timed(1_200 * MILLI, OptionalLong.empty(), false)), 2_500 * MILLI, List.of());

        assertEquals(List.of(1.0, 2.0, 3.0), plot.seconds());
        assertEquals(List.of(List.of(4.0, 2.0, 0.0), List.of(3.0, 0.0, 1.0), List.of(0.0, 1.0, 0.0)),
                plot.rates().stream().map(Series::values).toList());
        assertEquals(List.of(Arrays.asList(4.0, null, 2_000.0), Arrays.asList(90.0, null, 2_000.0)),
                plot.latencies().stream().map(Series::values).toList());
    }
}
