package dev.heddle.harness.search.strategy;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Depth;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.support.Initializer;
import dev.heddle.harness.world.Preemptions;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.ComputingCost;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.SimulatedTime;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A limit on the delay of each step in one replay of existing tests. If a failure goes away under the limit, it needs a
 * longer delay.
 *
 * <p>A step's delay is its postponement, plus the {@linkplain ComputingCost estimated time} of the computing in its JVM
 * while it waits. That computing takes no simulated time, so without the limit it could overtake a step by any amount.
 * A step that reaches the limit runs next, and the code that computes is preempted for it.
 */
public final class DelayLimit implements Preemptions.Preemptor {
    /** The longest delay of a thread on a busy machine: the period in which Linux enforces a container's CPU quota. */
    private static final long BUSY_MACHINE_NANOS = 100_000_000;

    private final long limitNanos;
    /** The estimated time of the computing that has overtaken each waiting step. */
    private final IdentityHashMap<Pending, Long> overtakenNanos = new IdentityHashMap<>();
    private World world;
    private boolean hasIntervened;

    public DelayLimit(long limitNanos) {
        this.limitNanos = limitNanos;
    }

    /** Returns the longest delay that a test with the given number of JVMs has to expect on a busy machine. */
    public static long ofBusyMachine(int jvms) {
        return jvms == 1 ? BUSY_MACHINE_NANOS : 2 * MachineLoad.MAX_STALL_NANOS;
    }

    /** Describes the longest delay that the search gives a test with the given number of JVMs. */
    public static String boundOfSearch(int jvms) {
        if (jvms == 1) {
            return describeStalls(SimulatedTime.STALL_NANOS, Profile.DELAY_BUDGET_NANOS)
                    + ", so a test that sleeps longer instead of waiting can pass";
        }
        return "in a multi-JVM spec, " + describeStalls(MachineLoad.MAX_STALL_NANOS, MachineLoad.BUDGET_NANOS);
    }

    private static String describeStalls(long longestNanos, long totalNanos) {
        return "the longest stall is " + TimeUnit.NANOSECONDS.toMillis(longestNanos) + " ms, or "
                + TimeUnit.NANOSECONDS.toMillis(totalNanos) + " ms for several in a row";
    }

    /** Returns the deviations of a schedule, with each postponement shortened to the limit. */
    public List<Event> shorten(List<Event> deviations) {
        int limitMicros = (int) TimeUnit.NANOSECONDS.toMicros(limitNanos);
        List<Event> shortened = deviations.stream().map(event -> event instanceof Postpone wait
                ? new Postpone(wait.step(), Math.min(wait.micros(), limitMicros))
                : event).toList();
        hasIntervened |= !shortened.equals(deviations);
        return shortened;
    }

    /** Starts to enforce the limit, before any code runs. Returns the action to run before each step. */
    @Initializer
    public Runnable start(World limited) {
        world = limited;
        world.deviations().onComputing(this::addComputing);
        world.preemptions().search(this);
        world.preemptions().depth(Depth.LIBRARIES);
        return this::releaseOverdueSteps;
    }

    /** Returns true if the replay has differed from one without the limit. */
    public boolean hasIntervened() {
        return hasIntervened;
    }

    private void addComputing(Node node, long nanos) {
        for (Pending step : world.ready()) {
            if (step.receiver().node() == node) {
                overtakenNanos.merge(step, nanos, Long::sum);
            }
        }
    }

    private boolean isOverdue(Pending step) {
        Long computedNanos = overtakenNanos.get(step);
        return computedNanos != null && computedNanos + step.overdueNanos(world.nowNanos()) > limitNanos;
    }

    @Override
    public boolean preempts(Preemptions.Reached operation, BooleanSupplier canStop) {
        if (overtakenNanos.isEmpty() || world.ready().stream().noneMatch(this::isOverdue) || !canStop.getAsBoolean()) {
            return false;
        }
        // On a real machine, the overdue step and all that follows from it would have had this much time.
        world.time().hold(operation.owner(), world.nowNanos() + limitNanos);
        hasIntervened = true;
        return true;
    }

    private void releaseOverdueSteps() {
        if (overtakenNanos.isEmpty()) {
            return;
        }
        overtakenNanos.keySet().removeIf(step -> !world.ready().contains(step));
        for (Pending step : world.ready()) {
            if (isOverdue(step) && step.isPostponed()) {
                world.time().advance(step);
                hasIntervened = true;
            }
        }
    }
}
