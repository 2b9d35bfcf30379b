package dev.heddle.harness.world.delivery;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.SpuriousWakeup;
import dev.heddle.harness.schedule.event.StepId;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.world.thread.LoopThrottle;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The default schedule in simulated time, and the deviations from it in the current execution.
 *
 * <p>In the default schedule, steps run as they become ready, but a thread that has waited takes a little longer to
 * resume. Every other schedule is a list of {@link Postpone} and {@link Preempt} events, as in delay-bounded scheduling
 * (Emmi et al., POPL 2011). A minimizer can therefore remove one deviation at a time, which it cannot do with waits
 * derived from a seed.
 */
public final class Deviations {
    /** The label of the step in which a thread resumes. */
    public static final String RESUME = TaskKind.RESUME.label();

    /** The location of a preemption within the actor library, right after it enqueues a message. */
    public static final String AFTER_SEND = "send";

    private static final long NANOS_PER_MICRO = 1_000;
    private static final long STEP_MICROS = 1;
    private static final long RESUME_MICROS = 20;
    /** The longest time for which a ready step waits in the default schedule. */
    public static final long USUAL_WAIT_NANOS = RESUME_MICROS * NANOS_PER_MICRO;

    /** The divisor for timer slack: a timer fires late by 1% of its delay, up to a millisecond. */
    private static final long SLACK_DIVISOR = 100;
    private static final long MAX_SLACK_MICROS = 1_000;

    private final Map<StepId, Integer> planned = new HashMap<>();
    private final Set<StepId> missedSteps = new HashSet<>();

    /**
     * The deviations chosen by the search. Postponements are keyed by step, so that they can be extended later; all
     * others are keyed by position.
     */
    private final Map<Object, Event> chosen = new LinkedHashMap<>();
    private boolean enabled;
    private @Nullable Chooser chooser;
    private final Set<SpuriousWakeup> plannedWakeups = new HashSet<>();
    private boolean choosesWakeups;
    private LoopThrottle throttle = new LoopThrottle(LoopThrottle.Mode.OFF);

    private @Nullable ObjLongConsumer<Node> onComputing;
    private @Nullable Consumer<StepId> observer;

    /** The callbacks through which a search chooses deviations. */
    public interface Chooser {
        /** Returns the additional wait, in microseconds, of a step that has become ready or a timer that is armed. */
        int postponement(Pending pending);

        /**
         * Optionally injects a fault into a packet. Returns the event that has the same effect when applied at the
         * start of a replay, or null.
         */
        default @Nullable Event impair(Packet packet) {
            return null;
        }

        /** Returns true to end a wait spuriously. Called only if {@linkplain #allowSpuriousWakeups allowed}. */
        default boolean wakesSpuriously() {
            return false;
        }
    }

    Deviations() {}

    /** Makes all executions follow the default schedule, instead of using waits derived from the seed. */
    public void enable() {
        enabled = true;
    }

    public boolean areEnabled() {
        return enabled;
    }

    void clear() {
        planned.clear();
        missedSteps.clear();
        chosen.clear();
        chooser = null;
        plannedWakeups.clear();
        choosesWakeups = false;
        onComputing = null;
    }

    /** Reports the estimated time of all computing in this execution, in nanoseconds, with its node. */
    public void onComputing(ObjLongConsumer<Node> listener) {
        onComputing = listener;
    }

    /** Returns false if running code need not call {@link #computes}. */
    public boolean watchesComputing() {
        return onComputing != null;
    }

    /** Records work that takes no simulated time. */
    public void computes(Node node, ComputingCost cost, int times) {
        if (onComputing != null) {
            onComputing.accept(node, cost.nanos() * times);
        }
    }

    /** Reports the steps and the {@linkplain SpuriousWakeup#step waits} of all later executions. Null ends that. */
    public void observe(@Nullable Consumer<StepId> listener) {
        observer = listener;
    }

    /** Lets a search choose the deviations for this execution. Must be called before the first step. */
    public void search(Chooser decisions) {
        chooser = decisions;
    }

    /** Sets the throttle for the next execution. A schedule does not record its effects. */
    public void throttle(LoopThrottle next) {
        throttle = next;
    }

    public LoopThrottle throttle() {
        return throttle;
    }

    /** Returns the deviations that the search has chosen. Replaying them at time 0 reproduces the execution. */
    public List<Event> chosen() {
        return List.copyOf(chosen.values());
    }

    /** Gives the search a chance to {@linkplain Chooser#impair inject a fault} into the next packet. */
    public void beforeArrival(Packet packet) {
        Event fault = chooser == null ? null : chooser.impair(packet);
        if (fault != null) {
            add(fault);
        }
    }

    public void plan(Postpone event) {
        planned.put(event.step(), event.micros());
        missedSteps.add(event.step());
    }

    /** Returns the number of planned postponements whose steps have not occurred. */
    public int missed() {
        return missedSteps.size();
    }

    public void plan(SpuriousWakeup event) {
        plannedWakeups.add(event);
    }

    /** Sets whether the search may choose spurious wake-ups in this execution. Replays ignore this setting. */
    public void allowSpuriousWakeups(boolean allowed) {
        choosesWakeups = allowed;
    }

    /** Returns false if running code need not call {@link #wakesSpuriously}. */
    public boolean mayWakeSpuriously() {
        return chooser != null ? choosesWakeups : !plannedWakeups.isEmpty();
    }

    /** Called before the application waits. Returns true if the wait has to return at once. */
    public boolean wakesSpuriously(Endpoint owner, String location) {
        SpuriousWakeup event =
                new SpuriousWakeup(owner.name(), location, owner.count(SpuriousWakeup.WAIT + location));
        if (observer != null) {
            observer.accept(event.step());
        }
        if (chooser != null && chooser.wakesSpuriously()) {
            add(event);
            return true;
        }
        return plannedWakeups.remove(event);
    }

    /** Returns the time at which a ready message, timer or task gets to run. */
    long turnNanos(Pending pending, long nowNanos) {
        if (pending.wasReady) {
            return Math.max(pending.dueNanos, nowNanos + STEP_MICROS * NANOS_PER_MICRO);
        }
        pending.wasReady = true;
        String label = pending instanceof Timer ? "timer-message" : pending.label();
        if (label.equals(RESUME)) {
            pending.busyMicros = 0;
            return postponed(pending, label, nowNanos + USUAL_WAIT_NANOS);
        }
        long workMicros = throttle.stretch(Math.max(STEP_MICROS, pending.workMicros()), pending.busyMicros);
        pending.busyMicros += workMicros;
        return postponed(pending, label, nowNanos + Math.max(workMicros, pending.leftoverMicros) * NANOS_PER_MICRO);
    }

    /**
     * Returns when a timer that is being armed will fire. Even in the default schedule, a long timer is a
     * little late, as on a real machine. Otherwise a millisecond clock would measure exactly the delay.
     */
    long firingNanos(Timer timer, long nowNanos) {
        timer.busyMicros = 0;
        long delayMicros = (timer.dueNanos - nowNanos) / NANOS_PER_MICRO;
        long slackMicros = Math.min(delayMicros / SLACK_DIVISOR, MAX_SLACK_MICROS);
        return postponed(timer, timer.label(), timer.dueNanos + slackMicros * NANOS_PER_MICRO);
    }

    /** Assigns an id to a step, and returns its due time, including any postponement. */
    private long postponed(Pending pending, String label, long usualNanos) {
        // Counting resumptions by location keeps the names of all other steps valid if a preemption is removed.
        String name = pending instanceof Resumption ? pending.text() : label;
        pending.id = new StepId(pending.receiver().name(), name, pending.receiver().count(name));
        pending.usualNanos = usualNanos;
        if (observer != null) {
            observer.accept(pending.id);
        }
        if (!missedSteps.isEmpty()) {
            missedSteps.remove(pending.id);
        }
        int micros = chooser == null ? planned.getOrDefault(pending.id, 0) : chooser.postponement(pending);
        return micros == 0 ? usualNanos : postponeBy(pending, micros);
    }

    /** Extends a step's postponement beyond the given time. Returns the time at which the step is then due. */
    long postponePast(Pending pending, long nanos) {
        return postponeBy(pending, (int) ((nanos - pending.usualNanos) / NANOS_PER_MICRO) + 1);
    }

    private long postponeBy(Pending pending, int micros) {
        if (chooser != null) {
            StepId id = Objects.requireNonNull(pending.id);
            chosen.put(id, new Postpone(id, micros));
        }
        return pending.usualNanos + micros * NANOS_PER_MICRO;
    }

    /** Records a deviation other than a postponement that the search has chosen. */
    public void add(Event deviation) {
        chosen.put(chosen.size(), deviation);
    }

    /** Returns the number of deviations that the search has chosen. */
    public int count() {
        return chosen.size();
    }
}
