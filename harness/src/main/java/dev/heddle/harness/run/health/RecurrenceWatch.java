package dev.heddle.harness.run.health;

import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.LoggedExceptions.Logged;
import dev.heddle.harness.world.World;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps at the end of an execution that show whether an exception keeps recurring. They run only while one that
 * background work has logged is likely to come again, so a healthy system takes none.
 */
public final class RecurrenceWatch {
    /** The time for which an exception must go on. It is longer than common leases, sessions and DNS caches. */
    public static final Duration HORIZON = Duration.ofMinutes(5);

    /** The time within which several log entries count as one occurrence, as those of a stack trace do. */
    private static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The slack for a retry with jitter, in addition to one that doubles its delay. */
    private static final long SLACK_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int MAX_BACKOFF_FACTOR = 3;

    /** The time to wait for a retry after a script, which may end right after the first attempt. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(65);

    private static final int MIN_WATCHED_OCCURRENCES = 3;
    private static final long MAX_DELIVERIES = 100_000;

    private final World world;
    private final long beginNanos;
    private final long lastDelivery;
    private final boolean isPatient;
    private final Map<List<String>, Series> series = new LinkedHashMap<>();
    private int read;

    /** The occurrences of one kind of exception on one node. */
    private final class Series {
        private @Nullable Logged last;
        private long gapNanos;
        /** The longest gap within the watch. Quick retries may alternate with slow restarts. */
        private long longestGapNanos;
        private int count;
        private int withoutFault;
        private int watched;

        void add(Logged logged) {
            long nanos = logged.moment().nanos();
            if (last != null && nanos - last.moment().nanos() < BURST_NANOS) {
                return;
            }
            gapNanos = last == null ? 0 : nanos - last.moment().nanos();
            if (watched > 0) {
                longestGapNanos = Math.max(longestGapNanos, gapNanos);
            }
            last = logged;
            count++;
            withoutFault += logged.moment().faultFree() ? 1 : 0;
            watched += nanos > beginNanos ? 1 : 0;
        }

        /** Returns true if the gaps so far make another occurrence likely that has not come by the given time. */
        boolean isExpectedBy(long nanos) {
            long limitNanos = Math.max(MAX_BACKOFF_FACTOR * gapNanos, longestGapNanos + longestGapNanos / 2);
            return count > 1 && isNewWithin(limitNanos + SLACK_NANOS, nanos);
        }

        boolean isWorthWaitingFor(long nanos) {
            return isExpectedBy(nanos) || (isPatient && withoutFault == 0 && isNewWithin(PATIENCE_NANOS, nanos));
        }

        private boolean isNewWithin(long limitNanos, long nanos) {
            // An exception that recurred before the first fault is left to the executions without faults.
            boolean isRoutine = withoutFault > 1 && !world.faultFree();
            return last != null && !isRoutine && nanos - last.moment().nanos() <= limitNanos;
        }
    }

    /**
     * Begins to watch a system that has recovered.
     *
     * @param isPatient true to wait a minute for the repetition of any exception that has followed a fault
     */
    public RecurrenceWatch(World world, boolean isPatient) {
        this.world = world;
        this.isPatient = isPatient;
        beginNanos = world.nowNanos();
        lastDelivery = world.deliveries() + MAX_DELIVERIES;
    }

    /** Returns the next step, or null if the watch is over. */
    public @Nullable Action next() {
        long nextNanos = world.time().nextNanos();
        boolean hasTime = nextNanos <= beginNanos + HORIZON.toNanos() && world.deliveries() < lastDelivery;
        return hasTime && allSeries().anyMatch(one -> one.isWorthWaitingFor(nextNanos)) ? world.time().next() : null;
    }

    private Stream<Series> allSeries() {
        List<Logged> all = world.loggedExceptions().all();
        for (; read < all.size(); read++) {
            Logged logged = all.get(read);
            if (!logged.moment().forRequest()) {
                series.computeIfAbsent(List.of(logged.node(), logged.kind()), first -> new Series()).add(logged);
            }
        }
        return series.values().stream();
    }

    /** Returns the last occurrence of each exception that was still recurring when the watch ended. */
    public List<Logged> recurring() {
        long endNanos = world.deliveries() < lastDelivery ? beginNanos + HORIZON.toNanos() : world.nowNanos();
        return allSeries().filter(one -> one.isExpectedBy(endNanos) && one.watched >= MIN_WATCHED_OCCURRENCES)
                .map(one -> one.last).toList();
    }

    /** Returns the finding for an exception that recurs after a fault, or even without one. */
    public static Finding findingOf(Logged logged, Finding.Weight weight) {
        boolean needsFault = weight == Finding.Weight.FAILURE;
        String detail = logged.node() + " keeps logging " + logged.quote()
                + (needsFault ? " long after the last fault, which it does not without faults"
                        : ", even without faults");
        Violation violation = new Violation(SelfCheck.NO_RECURRING_EXCEPTION.id(), List.of(logged.node()),
                logged.kind() + (needsFault ? " after a fault" : ""), detail);
        return new Finding(violation.showing(logged.quote()), weight, "");
    }
}
