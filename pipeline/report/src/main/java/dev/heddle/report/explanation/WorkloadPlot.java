package dev.heddle.report.explanation;

import dev.heddle.report.explanation.ClientOperations.Sent;
import dev.heddle.report.explanation.LoadPlot.Series;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rate and the latency of a workload's operations over time. */
final class WorkloadPlot {
    private static final int MAX_INTERVALS = 100;
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final double MILLI_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** @param endNanos the time of the reply, if there was one */
    record Timed(long beginNanos, OptionalLong endNanos, boolean hasSucceeded) {
        static Timed of(Sent sent) {
            return new Timed(sent.begin.nanos(), sent.end.stream().mapToLong(ClientOperations.Moment::nanos).findAny(),
                    sent.hasSucceeded());
        }
    }

    private final long stepNanos;
    private final int intervals;

    private WorkloadPlot(long lengthNanos) {
        stepNanos = (1 + lengthNanos / SECOND_NANOS / MAX_INTERVALS) * SECOND_NANOS;
        intervals = (int) (1 + lengthNanos / stepNanos);
    }

    /** Returns the plot of an execution of a given length. A reply counts in the interval in which it arrives. */
    static LoadPlot of(List<Timed> operations, long lengthNanos, List<LoadPlot.Span> faults) {
        return new WorkloadPlot(lengthNanos).plot(operations, faults);
    }

    private LoadPlot plot(List<Timed> operations, List<LoadPlot.Span> faults) {
        List<List<Timed>> served = byInterval(operations.stream().filter(Timed::hasSucceeded), this::endOf);
        Stream<Timed> refused = operations.stream().filter(one -> !one.hasSucceeded && one.endNanos.isPresent());
        List<Series> rates = List.of(rate("requests", byInterval(operations.stream(), Timed::beginNanos)),
                rate("successes", served), rate("failed or unknown", byInterval(refused, this::endOf)));
        List<Double> seconds =
                IntStream.rangeClosed(1, intervals).mapToObj(i -> (double) i * stepNanos / SECOND_NANOS).toList();
        return new LoadPlot(seconds, rates, List.of(),
                List.of(latency("median", served, 0.5), latency("slowest", served, 1)),
                new LoadPlot.Marks(faults, Optional.empty()), "");
    }

    private long endOf(Timed replied) {
        return replied.endNanos.orElseThrow();
    }

    private List<List<Timed>> byInterval(Stream<Timed> operations, ToLongFunction<Timed> time) {
        Map<Long, List<Timed>> groups =
                operations.collect(Collectors.groupingBy(one -> time.applyAsLong(one) / stepNanos));
        return LongStream.range(0, intervals).mapToObj(i -> groups.getOrDefault(i, List.of())).toList();
    }

    private Series rate(String name, List<List<Timed>> groups) {
        double seconds = (double) stepNanos / SECOND_NANOS;
        return new Series(name, groups.stream().map(group -> group.size() / seconds).toList());
    }

    private Series latency(String name, List<List<Timed>> groups, double quantile) {
        return new Series(name, groups.stream().map(group -> millisAt(quantile, group)).toList());
    }

    private @Nullable Double millisAt(double quantile, List<Timed> group) {
        long[] nanos = group.stream().mapToLong(one -> endOf(one) - one.beginNanos).sorted().toArray();
        return nanos.length == 0 ? null : nanos[(int) (quantile * (nanos.length - 1))] / MILLI_NANOS;
    }
}
