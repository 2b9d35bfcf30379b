package dev.heddle.harness.delivery;

import dev.heddle.harness.event.Postpone;
import dev.heddle.harness.event.Preempt;
import dev.heddle.harness.event.SpuriousWakeup;
import dev.heddle.harness.event.StepId;
import dev.heddle.harness.event.TaskKind;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.world.Preemptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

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
    /** A timer fires late by 1% of its delay, up to a millisecond. */
    private static final long SLACK_DIVISOR = 100;
    private static final long MAX_SLACK_MICROS = 1_000;

    private final Map<StepId, Integer> planned = new HashMap<>();
    private final List<Event> chosen = new ArrayList<>();
    private boolean enabled;
    private Chooser chooser;
    private boolean watched;
    private final Set<SpuriousWakeup> plannedWakeups = new HashSet<>();
    private boolean choosesWakeups;

    /** The callbacks through which a search chooses deviations. */
    public interface Chooser {
        /** Returns the additional wait, in microseconds, of a step that has become ready or a timer that is armed. */
        int postponement(Pending pending);

        /**
         * Returns true to preempt the running code before an operation.
         *
         * @param shared true if other threads are known to touch the same memory
         */
        boolean preempts(String location, boolean shared);

        /**
         * May impair a packet. Returns the event that has the same effect when applied at the start of a replay, or
         * null.
         */
        default Event impair(Packet packet) {
            return null;
        }

        /** Returns true to end a wait spuriously. Called only if {@linkplain #allowSpuriousWakeups allowed}. */
        default boolean wakesSpuriously(String location) {
            return false;
        }
    }

    Deviations() {}

    /** Makes all executions of the world follow the default schedule, instead of using waits derived from the seed. */
    public void enable() {
        enabled = true;
    }

    public boolean areEnabled() {
        return enabled;
    }

    void clear() {
        planned.clear();
        chosen.clear();
        chooser = null;
        watched = false;
        plannedWakeups.clear();
        choosesWakeups = false;
    }

    /** Lets a search choose the deviations for this execution. Must be called before the first step. */
    public void search(Chooser decisions) {
        chooser = decisions;
    }

    /** Makes the code in this execution report its operations, which reveals the variables that threads share. */
    public void watch() {
        watched = true;
    }

    /** Returns the deviations that the search has chosen. Replaying them at time 0 reproduces the execution. */
    public List<Event> chosen() {
        return List.copyOf(chosen);
    }

    /** Lets a search {@linkplain Chooser#impair impair} the packet that arrives next. */
    public void beforeArrival(Packet packet) {
        Event fault = chooser == null ? null : chooser.impair(packet);
        if (fault != null) {
            chosen.add(fault);
        }
    }

    public void plan(Postpone event) {
        planned.put(event.step(), event.micros());
    }

    public void plan(SpuriousWakeup event) {
        plannedWakeups.add(event);
    }

    /** Sets whether the search may choose spurious wake-ups in this execution. A replay needs no permission. */
    public void allowSpuriousWakeups(boolean allowed) {
        choosesWakeups = allowed;
    }

    /** Returns false if running code need not call {@link #wakesSpuriously}. */
    public boolean mayWakeSpuriously() {
        return chooser != null ? choosesWakeups : !plannedWakeups.isEmpty();
    }

    /** Called before the application waits. Returns true if the wait has to return at once. */
    public boolean wakesSpuriously(Endpoint owner, String location) {
        SpuriousWakeup event = new SpuriousWakeup(owner.name(), location, owner.count("wait at " + location));
        return chooser == null ? plannedWakeups.remove(event) : chooser.wakesSpuriously(location) && chosen.add(event);
    }

    /** Returns the time at which a ready message, timer or task gets to run. */
    long turnNanos(Pending pending, long nowNanos) {
        if (pending.wasReady) {
            return Math.max(pending.dueNanos, nowNanos + STEP_MICROS * NANOS_PER_MICRO);
        }
        pending.wasReady = true;
        String label = pending instanceof Timer ? "timer-message" : pending.label();
        long usual = label.equals(RESUME) ? RESUME_MICROS : STEP_MICROS;
        return nowNanos + (usual + postponement(pending, label)) * NANOS_PER_MICRO;
    }

    /**
     * Returns how late a timer that is being armed will fire. Even in the default schedule, a long timer is a
     * little late, as on a real machine. Otherwise a millisecond clock would measure exactly the delay.
     */
    long latenessNanos(Timer timer, long nowNanos) {
        long delayMicros = (timer.dueNanos - nowNanos) / NANOS_PER_MICRO;
        long slackMicros = Math.min(delayMicros / SLACK_DIVISOR, MAX_SLACK_MICROS);
        return (slackMicros + postponement(timer, timer.label())) * NANOS_PER_MICRO;
    }

    private int postponement(Pending pending, String label) {
        // Counting resumptions by location keeps the names of all other steps valid if a preemption is removed.
        String name = pending instanceof Resumption ? pending.text() : label;
        pending.id = new StepId(pending.receiver().name(), name, pending.receiver().count(name));
        if (chooser == null) {
            return planned.getOrDefault(pending.id, 0);
        }
        // A container's many steps would use up the available delays. Delaying the client has the same effect.
        int micros = pending.receiver().isOnServer() ? 0 : chooser.postponement(pending);
        if (micros > 0) {
            chosen.add(new Postpone(pending.id, micros));
        }
        return micros;
    }

    /** Returns true if running code has to report its operations. */
    public boolean needOperations() {
        return chooser != null || watched;
    }

    /** Called before an operation; see {@link Preemptions#reach}. Returns true if a search preempts the code there. */
    public boolean preempts(Endpoint owner, String location, boolean shared, BooleanSupplier canStop) {
        if (chooser == null) {
            return false;
        }
        int occurrence = owner.count(location);
        boolean preempts = chooser.preempts(location, shared) && canStop.getAsBoolean();
        if (preempts) {
            chosen.add(new Preempt(owner.name(), location, occurrence));
        }
        return preempts;
    }
}
