package dev.heddle.report.explanation;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The course of an execution that has a workload, or in which work has piled up. Times are seconds since its start.
 *
 * @param seconds the end of each interval, which has one value in each series
 * @param rates the requests, successful replies and calls per second
 * @param queues the sizes of the largest queues
 * @param latencies the latencies of successful operations, in milliseconds
 * @param location the source line that is most likely at fault, or an empty string
 */
public record LoadPlot(List<Double> seconds, List<Series> rates, List<Series> queues, List<Series> latencies,
        Marks marks, String location) {
    /** A line in the plot. An interval without a value has null. */
    public record Series(String name, List<@Nullable Double> values) {}

    /** The faults, and the time by which the system had to recover from them. */
    public record Marks(List<Span> faults, Optional<Double> deadline) {}

    /** A fault. Its two times are equal if it does not last. */
    public record Span(String words, double from, double to) {}
}
