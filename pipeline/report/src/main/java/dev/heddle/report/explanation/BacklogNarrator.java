package dev.heddle.report.explanation;

import static dev.heddle.report.explanation.Traffic.SECOND_NANOS;

import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.load.WatchedQueue;
import dev.heddle.harness.world.load.WatchedQueue.Growth;
import dev.heddle.report.explanation.LoadPlot.Series;
import dev.heddle.report.explanation.LoadPlot.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The description of the work that has piled up in an execution, in sentences and as a plot. */
public final class BacklogNarrator {
    private static final int MAX_QUEUES = 3;
    private static final int MAX_KINDS = 3;
    private static final int MAX_ROUTES = 2;
    private static final int MAX_POINTS = 400;
    private static final int MOST_PERCENT = 50;

    /** The number of calls per request below which they are not worth mentioning. */
    private static final double RARE_CALLS = 0.05;

    /** The time over which calls are averaged. */
    private static final long WINDOW_NANOS = 10 * SECOND_NANOS;

    private final Traffic traffic;
    private final Optional<Long> firstFaultNanos;
    private final List<WatchedQueue> backlogs;

    public BacklogNarrator(Traffic traffic) {
        this.traffic = traffic;
        firstFaultNanos = traffic.faults().stream().map(Traffic.Fault::fromNanos).findFirst();
        backlogs = traffic.backlogs().stream().filter(this::isRelevant)
                .sorted(Comparator.comparingInt(backlog -> -growthOf(backlog).peak())).limit(MAX_QUEUES).toList();
    }

    private boolean isRelevant(WatchedQueue backlog) {
        if (backlog.largest().isEmpty()) {
            return false;
        }
        // A list or a map that has grown from the start, or that refills after a restart, holds ordinary data.
        return !backlog.holdsData() || (followsFault(backlog) && !backlog.isAfterRestart());
    }

    private boolean followsFault(WatchedQueue backlog) {
        // A growth is counted from the last addition before it, which may just precede the fault.
        return firstFaultNanos.filter(nanos -> growthOf(backlog).beginNanos() >= nanos - SECOND_NANOS).isPresent();
    }

    private static Growth growthOf(WatchedQueue backlog) {
        return backlog.largest().orElseThrow();
    }

    /** Returns true if some queue has become long after a fault, or has overflowed. */
    boolean hasBacklogAfterFault() {
        return backlogs.stream().anyMatch(this::followsFault) || !traffic.dropped().isEmpty();
    }

    /** Returns a sentence for each of the largest queues, and for those that have dropped the most. */
    public List<String> queues() {
        Stream<String> overflows = traffic.dropped().entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder())).limit(MAX_QUEUES)
                .map(queue -> "Overflow: " + queue.getKey() + " is full, and drops "
                        + Quantity.of(queue.getValue(), "message") + ".");
        return Stream.concat(backlogs.stream().map(this::describe), overflows).toList();
    }

    private String describe(WatchedQueue backlog) {
        Growth growth = growthOf(backlog);
        String obstacle = growth.label().obstacle().isEmpty() ? "" : ", while " + growth.label().obstacle();
        return "Backlog: " + growth.label().name() + " grows from " + time(growth.beginNanos()) + " on" + obstacle
                + ". It reaches " + Quantity.of(growth.peak()) + items(growth) + fate(backlog) + ".";
    }

    private static String items(Growth growth) {
        List<Map.Entry<String, Integer>> items =
                growth.items().stream().filter(item -> !item.getKey().isEmpty()).toList();
        if (items.size() <= 1) {
            return items.stream().map(only -> " (all " + only.getKey() + ")").findFirst().orElse("");
        }
        double total = items.stream().mapToInt(Map.Entry::getValue).sum();
        return items.stream().limit(MAX_KINDS)
                .map(item -> Math.max(1, Math.round(100 * item.getValue() / total)) + "% " + item.getKey())
                .collect(Collectors.joining(", ", " (", ")"));
    }

    private String fate(WatchedQueue backlog) {
        int last = backlog.sizeAt(traffic.endNanos());
        if (last == 0) {
            return ", and is empty at the end";
        }
        boolean grows = last > backlog.sizeAt(traffic.endNanos() - WINDOW_NANOS) && 2 * last > growthOf(backlog).peak();
        return grows ? ", and still grows at the end" : ", and is " + Quantity.of(last) + " at the end";
    }

    /** Returns a sentence for each of the calls whose number per request has changed the most. */
    public List<String> calls() {
        return busiestRoutes().map(this::describe).toList();
    }

    private Stream<Traffic.Calls> busiestRoutes() {
        Comparator<Traffic.Calls> byGrowth = Comparator.comparingDouble(calls -> before(calls) - atEnd(calls));
        return traffic.calls().stream().filter(calls -> Math.max(before(calls), atEnd(calls)) >= RARE_CALLS)
                .sorted(byGrowth.thenComparingDouble(calls -> -atEnd(calls))).limit(MAX_ROUTES);
    }

    private double before(Traffic.Calls calls) {
        return firstFaultNanos.map(nanos -> perRequest(calls, nanos)).orElse(0.0);
    }

    private double atEnd(Traffic.Calls calls) {
        return perRequest(calls, traffic.sampledNanos());
    }

    private double perRequest(Traffic.Calls calls, long untilNanos) {
        long requests = traffic.requests.between(untilNanos - WINDOW_NANOS, untilNanos);
        return requests == 0 ? 0 : (double) calls.count().between(untilNanos - WINDOW_NANOS, untilNanos) / requests;
    }

    private String describe(Traffic.Calls calls) {
        String location = calls.first().site().location();
        String before = firstFaultNanos.isEmpty() ? "" : number(before(calls)) + " before the fault, and ";
        return "Calls per request: " + before + number(atEnd(calls)) + " at the end (" + nameOf(calls)
                + (location.isEmpty() ? "" : ", at " + location) + ")." + wasted(calls);
    }

    /** Returns a sentence about calls that no client waits for any more, if that was different before the fault. */
    private String wasted(Traffic.Calls calls) {
        long percentAtEnd = percentUnawaited(calls, traffic.sampledNanos());
        boolean wasAwaited = firstFaultNanos.filter(nanos -> before(calls) > 0 && percentUnawaited(calls, nanos) == 0)
                .isPresent();
        if (!wasAwaited || percentAtEnd < MOST_PERCENT) {
            return "";
        }
        return " By then, " + percentAtEnd + "% of them are made for requests whose clients no longer wait.";
    }

    private static long percentUnawaited(Traffic.Calls calls, long untilNanos) {
        long all = calls.count().between(untilNanos - WINDOW_NANOS, untilNanos);
        return 100 * calls.unawaited().between(untilNanos - WINDOW_NANOS, untilNanos) / Math.max(1, all);
    }

    private static String nameOf(Traffic.Calls calls) {
        CallId.Route route = calls.first().route();
        return new CallId(route, 1, "", List.of()).words();
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value < 1 ? "%.2f" : "%.1f", value);
    }

    /** Returns the line at which work is held up, or else that of the call which has become most frequent. */
    public Optional<String> location() {
        Stream<String> ofQueues = backlogs.stream().map(backlog -> growthOf(backlog).label().location());
        Stream<String> ofCalls = busiestRoutes().map(calls -> calls.first().site().location());
        return Stream.concat(ofQueues, ofCalls).filter(location -> !location.isEmpty()).findFirst();
    }

    /** Returns a simulated time to a tenth of a second, such as {@code 41.5s}. */
    public static String time(long nanos) {
        return String.format(Locale.ROOT, "%.1fs", seconds(nanos));
    }

    private static double seconds(long nanos) {
        long millis = (nanos - World.EPOCH_NANOS) / 1_000_000;
        return millis / 1000.0;
    }

    public LoadPlot plot(Optional<Long> deadlineNanos, String location) {
        long lengthSeconds = (traffic.sampledNanos() - World.EPOCH_NANOS) / SECOND_NANOS;
        long stepNanos = (1 + lengthSeconds / MAX_POINTS) * SECOND_NANOS;
        List<Long> times = LongStream
                .iterate(World.EPOCH_NANOS + stepNanos, nanos -> nanos <= traffic.sampledNanos(), t -> t + stepNanos)
                .boxed().toList();
        List<Series> rates = new ArrayList<>();
        rates.add(series("requests", times, rateOf(traffic.requests, stepNanos)));
        rates.add(series("successful replies in time", times, rateOf(traffic.replies(), stepNanos)));
        busiestRoutes().limit(1)
                .forEach(calls -> rates.add(series("calls " + nameOf(calls), times, rateOf(calls.count(), stepNanos))));
        // A queue is sampled in the first step of a second, and so a little after its start.
        List<Series> queues = backlogs.stream().map(backlog -> series(growthOf(backlog).label().name(), times,
                nanos -> backlog.sizeAt(nanos + SECOND_NANOS - 1))).toList();
        return new LoadPlot(times.stream().map(BacklogNarrator::seconds).toList(), rates, queues, List.of(),
                new LoadPlot.Marks(faults(), deadlineNanos.map(BacklogNarrator::seconds)), location);
    }

    List<Span> faults() {
        return traffic.faults().stream().map(fault -> new Span(fault.event().words(UnaryOperator.identity()),
                seconds(fault.fromNanos()), seconds(Math.min(fault.toNanos(), traffic.endNanos())))).toList();
    }

    private static LongToDoubleFunction rateOf(Traffic.Count count, long stepNanos) {
        return nanos -> (double) count.between(nanos - stepNanos, nanos) * SECOND_NANOS / stepNanos;
    }

    private static Series series(String name, List<Long> times, LongToDoubleFunction value) {
        return new Series(name, times.stream().map(value::applyAsDouble).toList());
    }
}
