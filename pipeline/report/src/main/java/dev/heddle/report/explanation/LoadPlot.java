package dev.heddle.report.explanation;

import java.util.List;
import java.util.Optional;

/**
 * The course of an execution in which work has piled up. All times are in seconds since its start.
 *
 * @param seconds the end of each interval, which has one value in each series
 * @param rates the requests, successful replies and calls per second
 * @param queues the sizes of the largest queues
 * @param location the source line that is most likely at fault, or an empty string
 */
public record LoadPlot(List<Double> seconds, List<Series> rates, List<Series> queues, Marks marks, String location) {
    /** A line in the plot. */
    public record Series(String name, List<Double> values) {}

    /** The faults, and the time by which the system had to recover from them. */
    public record Marks(List<Span> faults, Optional<Double> deadline) {}

    /** A fault. Its two times are equal if it does not last. */
    public record Span(String words, double from, double to) {}
}
