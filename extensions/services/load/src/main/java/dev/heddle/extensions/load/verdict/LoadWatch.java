package dev.heddle.extensions.load.verdict;

import dev.heddle.harness.inject.command.StatedLoad.RecoveryGoal;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.LoadGate;
import dev.heddle.harness.run.load.Goodput;
import dev.heddle.harness.run.load.ReplyMix;
import dev.heddle.harness.run.load.Window;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.load.LoadGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * The judge of one execution under load. It ignores what happens during the faults, since shedding load is correct.
 *
 * <pre>
 *   ramp │ baseline │ timeout │    faults    │── deadline ──▶│ window │ timeout │
 *                                            ▲ the aftereffects of the faults are over
 * </pre>
 *
 * <p>The window slides from the end of the faults to the deadline, until it is as good as the baseline. Without any
 * fault, the last window shows whether the system keeps up with the load at all.
 */
public final class LoadWatch implements LoadGate {
    /** The length of the baseline. */
    public static final Duration BASELINE = Duration.ofSeconds(10);

    /** The length of a window. A shorter one could fall between two waves of retries. */
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(20);

    private static final long SLIDE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The deliveries in a recovery phase under load, after which the result is left undecided. */
    private static final long MAX_DELIVERIES = 10_000_000;

    /** The time for which a schedule's load outlasts its verdict, so that slightly slower code still gets one. */
    private static final long SPARE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final World world;
    private final LoadGenerator.Flow flow;
    private final RecoveryGoal goal;
    private final Goodput goodput;
    private Result result = Result.OPEN;
    private String reason;
    private OptionalLong firstFaultNanos = OptionalLong.empty();
    private OptionalLong faultsEndNanos = OptionalLong.empty();
    private long lastDelivery;

    /** The start of the window that is judged next, or that has decided the result. */
    private long windowStartNanos;

    /** The results of an execution under load. */
    public enum Result {
        OPEN,
        /** The system has kept up with the load, without any fault. */
        SUSTAINED,
        /** The system has not kept up even before any fault. */
        TOO_HIGH,
        RECOVERED,
        /** The deadline has passed. That is a violation only if the load is sustained for as long without faults. */
        NOT_RECOVERED,
        /** There is nothing to judge, because no request gets a reply. */
        ONE_WAY,
        UNDECIDED
    }

    public LoadWatch(World world, LoadGenerator.Flow flow, RecoveryGoal goal) {
        this.world = world;
        this.flow = flow;
        this.goal = goal;
        goodput = new Goodput(world, goal);
        reason = "the load is too short; it needs its full rate from " + Form.seconds(BASELINE.plus(goal.timeout()))
                + " before the first fault, until " + Form.seconds(WINDOW_NANOS) + " after the system has recovered in"
                + " a recovery phase";
    }

    /** Returns the watch of a coordinator's last execution, if that had a load. */
    public static Optional<LoadWatch> of(Coordinator coordinator) {
        return coordinator.loadGate().map(LoadWatch.class::cast);
    }

    @Override
    public void stepEnded() {
        if (result != Result.OPEN) {
            return;
        }
        goodput.update();
        if (firstFaultNanos.isEmpty() && !world.faultFree()) {
            firstFaultNanos = OptionalLong.of(world.nowNanos());
        }
    }

    @Override
    public void faultsAreOver() {
        faultsEndNanos = OptionalLong.of(world.nowNanos());
        windowStartNanos = world.nowNanos();
        lastDelivery = world.deliveries() + MAX_DELIVERIES;
    }

    /** Stops the load once there is a result. */
    @Override
    public Recovery recovery() {
        assert faultsEndNanos.isPresent() : "the deadline has not started";
        if (result == Result.OPEN) {
            result = firstFaultNanos.isEmpty() ? judgeWithoutFaults() : judgeRecovery();
        }
        if (result != Result.OPEN) {
            flow.stop();
        }
        return switch (result) {
            case OPEN -> Recovery.OPEN;
            case TOO_HIGH, NOT_RECOVERED -> Recovery.HOPELESS;
            case SUSTAINED, RECOVERED, ONE_WAY, UNDECIDED -> Recovery.DECIDED;
        };
    }

    private Result judgeWithoutFaults() {
        windowStartNanos = world.nowNanos() - goal.timeout().toNanos() - WINDOW_NANOS;
        if (windowStartNanos < flow.fullRateNanos() || !isLoadedThroughWindow()) {
            return Result.UNDECIDED;
        }
        if (!goodput.hasReplies()) {
            return Result.ONE_WAY;
        }
        if (!window().isHealthy()) {
            return tooHigh(windowStartNanos + WINDOW_NANOS, failuresIn(windowStartNanos, WINDOW_NANOS));
        }
        Window first = goodput.between(flow.fullRateNanos(), flow.fullRateNanos() + BASELINE.toNanos());
        if (window().isMuchSlowerThan(first)) {
            return tooHigh(windowStartNanos + WINDOW_NANOS, "the mean latency grows from "
                    + first.latency().toMillis() + " ms to " + window().latency().toMillis() + " ms");
        }
        return Result.SUSTAINED;
    }

    private Result judgeRecovery() {
        if (world.deliveries() >= lastDelivery) {
            reason = "the system was too busy for time to pass; look for retries without a pause, or lower the load";
            return Result.UNDECIDED;
        }
        while (verdictNanos(windowStartNanos) < world.time().nextNanos()) {
            Result ofWindow = judgeWindow();
            if (ofWindow != Result.OPEN) {
                return ofWindow;
            }
            windowStartNanos = Math.min(windowStartNanos + SLIDE_NANOS, deadlineNanos());
        }
        return Result.OPEN;
    }

    private Result judgeWindow() {
        if (baselineStartNanos() < flow.fullRateNanos() || !isLoadedThroughWindow()) {
            return Result.UNDECIDED;
        }
        if (!goodput.hasReplies()) {
            return Result.ONE_WAY;
        }
        Window baseline = baseline();
        if (!baseline.isHealthy()) {
            return tooHigh(baselineStartNanos() + BASELINE.toNanos(),
                    failuresIn(baselineStartNanos(), BASELINE.toNanos()));
        }
        Window window = window();
        if (windowStartNanos == deadlineNanos()) {
            return window.servesAsManyAs(baseline) ? Result.RECOVERED : Result.NOT_RECOVERED;
        }
        // Replies that are in time but slow may come from a backlog that still grows, so they get until the deadline.
        boolean isBack = window.servesAsManyAs(baseline) && !window.isMuchSlowerThan(baseline);
        return isBack ? Result.RECOVERED : Result.OPEN;
    }

    private boolean isLoadedThroughWindow() {
        long endNanos = windowStartNanos + WINDOW_NANOS;
        if (flow.endNanos() < endNanos) {
            return false;
        }
        long due = flow.shape().rate() * TimeUnit.NANOSECONDS.toSeconds(WINDOW_NANOS);
        if (2L * goodput.sentBetween(windowStartNanos, endNanos) < due) {
            reason = "the scenario's commands have run out; a load needs commands that never end";
            return false;
        }
        return true;
    }

    private Result tooHigh(long seenNanos, String symptom) {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(seenNanos - flow.fullRateNanos());
        reason = "the load of " + flow.shape().rateInWords() + " is too high even without a fault: after " + seconds
                + "s, " + symptom + "; lower the load, lengthen its ramp, or state another timeout with"
                + " recoversUnderLoad";
        return Result.TOO_HIGH;
    }

    /** Returns the time at which the last request of a window times out. */
    private long verdictNanos(long startNanos) {
        return startNanos + WINDOW_NANOS + goal.timeout().toNanos();
    }

    /** Returns the start of the last requests that the first fault cannot have made late. */
    private long baselineStartNanos() {
        return firstFaultNanos.orElseThrow() - goal.timeout().toNanos() - BASELINE.toNanos();
    }

    private Window baseline() {
        return goodput.between(baselineStartNanos(), baselineStartNanos() + BASELINE.toNanos());
    }

    private long deadlineNanos() {
        return faultsEndNanos.orElseThrow() + goal.deadline().toNanos();
    }

    public Result result() {
        return result;
    }

    /** Returns the window that has decided the result. */
    private Window window() {
        return goodput.between(windowStartNanos, windowStartNanos + WINDOW_NANOS, normalReplies());
    }

    /** Returns the replies in the baseline and in the time before it, which a restarted system may resemble more. */
    private List<ReplyMix> normalReplies() {
        if (firstFaultNanos.isEmpty()) {
            return List.of();
        }
        long startNanos = baselineStartNanos();
        long endNanos = startNanos + BASELINE.toNanos();
        long warmUpEndNanos = Math.max(startNanos, flow.beginNanos() + BASELINE.toNanos());
        return List.of(goodput.mixBetween(startNanos, endNanos), goodput.mixBetween(0, warmUpEndNanos));
    }

    private ReplyMix repliesInWindow() {
        return goodput.mixBetween(windowStartNanos, windowStartNanos + WINDOW_NANOS);
    }

    /** Returns true if the last window is as good as that of an execution without faults, whose replies are normal. */
    boolean endsAsWellAs(LoadWatch reference) {
        List<ReplyMix> normal = new ArrayList<>(normalReplies());
        normal.add(reference.repliesInWindow());
        return goodput.between(windowStartNanos, windowStartNanos + WINDOW_NANOS, normal)
                .servesAsManyAs(reference.window());
    }

    /** Returns the simulated time of the deadline, once it has started. */
    public Optional<Long> deadline() {
        boolean hasStarted = faultsEndNanos.isPresent() && firstFaultNanos.isPresent();
        return hasStarted ? Optional.of(deadlineNanos()) : Optional.empty();
    }

    @Override
    public long neededUntilNanos() {
        return deadline().map(nanos -> verdictNanos(nanos) + SPARE_NANOS).orElse(world.nowNanos());
    }

    /** Describes the result {@link Result#NOT_RECOVERED}. */
    Violation violation() {
        assert result == Result.NOT_RECOVERED : "the result is " + result;
        String detail = Form.seconds(goal.deadline()) + " after the faults have ended, " + served(window())
                + " (before them: " + baseline().percentage() + "); most others "
                + goodput.commonestFailure(windowStartNanos, windowStartNanos + WINDOW_NANOS, normalReplies());
        // With two kinds, the minimizer cannot shrink an outage into a case that only just misses the goal.
        String kind = window().isDownComparedTo(baseline()) ? "outage" : "degraded";
        return new Violation(SelfCheck.RECOVERS_UNDER_LOAD.id(), List.of(), kind, detail);
    }

    /** Returns why the load is too high, or why there is no verdict, and what to do about it. */
    public String reason() {
        return reason;
    }

    /** Describes the result {@link Result#SUSTAINED}, as in {@code 50 requests a second}. */
    public String sustainedLoad() {
        String rate = flow.shape().rateInWords() + repliesInWindow().shares();
        return window().served() == window().sent() ? rate : window().percentage() + " of " + rate;
    }

    private String served(Window window) {
        return window.percentage() + " of the requests get a successful reply within " + Form.seconds(goal.timeout());
    }

    private String failuresIn(long startNanos, long lengthNanos) {
        long endNanos = startNanos + lengthNanos;
        return served(goodput.between(startNanos, endNanos)) + ", and most others "
                + goodput.commonestFailure(startNanos, endNanos, List.of());
    }
}
