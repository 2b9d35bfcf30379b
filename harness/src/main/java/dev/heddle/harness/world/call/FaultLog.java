package dev.heddle.harness.world.call;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.SimulatedTime;
import dev.heddle.harness.world.delivery.StepContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The interventions of an execution in simulated time, with their steps and the messages that they hit. */
public final class FaultLog {
    private final List<Injected> injected = new ArrayList<>();
    private final List<Wait> awaitingArrival = new ArrayList<>();
    private final List<Wait> awaitingSend = new ArrayList<>();
    private long steps;
    private long stepNanos;
    private @Nullable Pending due;
    /** The last period between two steps. Steps that are due at the same time leave no room for a fault. */
    private long gapStartNanos;
    private long gapEndNanos;

    /** An intervention that has happened. */
    public static final class Injected {
        private final Intervention action;
        private final StepTime step;
        private Optional<Pending> hit = Optional.empty();

        private Injected(Intervention action, StepTime step) {
            this.action = action;
            this.step = step;
        }

        public Event event() {
            return action.toEvent();
        }

        public StepTime step() {
            return step;
        }

        /** Returns the message that was hit, for a fault that waits for one. */
        public Optional<Pending> hit() {
            return hit;
        }
    }

    private record Wait(Injected fault, Predicate<Pending> wanted) {}

    void clear() {
        injected.clear();
        stopWaiting();
        steps = 0;
        gapStartNanos = 0;
        gapEndNanos = 0;
    }

    private void stopWaiting() {
        awaitingArrival.clear();
        awaitingSend.clear();
    }

    /** Records a step, before it takes effect. */
    public void nextStep(Action action, SimulatedTime time) {
        steps++;
        due = time.next();
        long nowNanos = time.nowNanos() - StepContext.EPOCH_NANOS;
        stepNanos = nowNanos;
        if (action instanceof Intervention timed) {
            stepNanos = timed.nanos();
            injected.add(new Injected(timed, now()));
            if (timed.action() instanceof Event event && event.last()) {
                stopWaiting();
            }
        } else if (action instanceof Pending step) {
            stepNanos = time.nextNanos() - StepContext.EPOCH_NANOS;
            offer(step, awaitingArrival);
        }
        if (stepNanos > nowNanos) {
            gapStartNanos = nowNanos;
            gapEndNanos = stepNanos;
        }
    }

    void created(Pending step) {
        offer(step, awaitingSend);
    }

    private static void offer(Pending step, List<Wait> waits) {
        for (int i = waits.size() - 1; i >= 0; i--) {
            if (waits.get(i).wanted.test(step)) {
                waits.remove(i).fault.hit = Optional.of(step);
            }
        }
    }

    StepTime now() {
        // A fault that began long before a timer's step could be over by then.
        long earliestNanos = Math.max(gapStartNanos, gapEndNanos - SimulatedTime.STALL_NANOS);
        return new StepTime(steps, stepNanos, SimulatedTime.roundest(earliestNanos, gapEndNanos),
                Optional.ofNullable(due));
    }

    /** Reports that the fault of the current step hits a message in flight. */
    public void hits(Pending step) {
        current().ifPresent(fault -> fault.hit = Optional.of(step));
    }

    /** Reports that the fault of the current step hits the next matching message that arrives. */
    public void hitsNextArrival(Predicate<Pending> wanted) {
        current().ifPresent(fault -> awaitingArrival.add(new Wait(fault, wanted)));
    }

    /** Reports that the fault of the current step hits the next matching message that is sent. */
    public void hitsNextSent(Predicate<Pending> wanted) {
        current().ifPresent(fault -> awaitingSend.add(new Wait(fault, wanted)));
    }

    private Optional<Injected> current() {
        if (injected.isEmpty()) {
            return Optional.empty();
        }
        Injected last = injected.getLast();
        return last.step.number() == steps ? Optional.of(last) : Optional.empty();
    }

    /** Returns the interventions so far, in order. */
    public List<Injected> all() {
        return List.copyOf(injected);
    }
}
