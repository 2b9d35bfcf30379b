package dev.heddle.extensions.trials.play;

import dev.heddle.extensions.trials.script.HoldPoint;
import dev.heddle.harness.run.routine.Routine;
import dev.heddle.harness.run.routine.RoutineClock;
import dev.heddle.harness.run.routine.TrialDurations;
import dev.heddle.harness.world.Preemptions;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.Resumption;
import dev.heddle.harness.world.delivery.Timer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The hold of one request while another runs. It is a delay that can happen on any machine, and no fault: it ends as
 * soon as the other request has finished or waits, and before any timer of the held request fires.
 */
final class RequestHold implements Preemptions.Preemptor {
    /** The longest hold. Heddle cannot see a lease that is kept as a time in a table, but few are this short. */
    private static final Duration LONGEST = Duration.ofMillis(500);

    /** The time without a step after which nothing is under way. It is longer than any ordinary latency. */
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    private final World world;
    private final RoutineClock clock;
    private final SentRequest request;
    private final Predicate<HoldPoint> isPoint;
    private Optional<Pending> held = Optional.empty();
    private boolean preempted;
    private long endNanos;

    /** @param isPoint accepts the point at which the request is held */
    RequestHold(World world, RoutineClock clock, SentRequest request, Predicate<HoldPoint> isPoint) {
        this.world = world;
        this.clock = clock;
        this.request = request;
        this.isPoint = isPoint;
    }

    /** Returns a routine that runs the request until it is held, or until it cannot reach its point any more. */
    Routine approach() {
        Routine steps = clock.await(() -> request.hasReply() && isIdle(), TrialDurations.REPLY_TIMEOUT);
        return () -> {
            Optional<Pending> step = stepAtPoint();
            step.ifPresent(this::hold);
            return step.isPresent() ? null : steps.next();
        };
    }

    private Optional<Pending> stepAtPoint() {
        if (preempted) {
            return world.ready().stream().filter(Resumption.class::isInstance).findFirst();
        }
        return Optional.ofNullable(world.time().next())
                .filter(next -> request.pointBefore(next).filter(isPoint).isPresent());
    }

    private void hold(Pending step) {
        held = Optional.of(step);
        endNanos = clock.nowNanos() + LONGEST.toNanos();
        world.time().reschedule(step, endNanos);
    }

    @Override
    public boolean preempts(Preemptions.Reached operation, BooleanSupplier canStop) {
        preempted = request.pointAt(operation).filter(isPoint).isPresent() && canStop.getAsBoolean();
        return preempted;
    }

    @Override
    public boolean isActive() {
        return !preempted && held.isEmpty() && !request.hasReply();
    }

    boolean wasReached() {
        return held.isPresent();
    }

    /** Returns a routine that runs another request, and releases the held one after some extra time. */
    Routine during(SentRequest other, Duration extraTime) {
        return Routine.of(clock.await(() -> shouldEnd(other), LONGEST), Routine.run(() -> release(extraTime)));
    }

    private boolean shouldEnd(SentRequest other) {
        Pending next = world.time().next();
        if (next == null || held.filter(step -> step == next).isPresent()) {
            return true;
        }
        if (next instanceof Timer && request.hasCaused(next)) {
            return true;
        }
        return isIdle() && world.armed().stream()
                .noneMatch(timer -> other.hasCaused(timer) && timer.deadlineNanos() < endNanos);
    }

    private boolean isIdle() {
        return world.time().nextNanos() - world.nowNanos() > IDLE_NANOS;
    }

    private void release(Duration delay) {
        held.filter(world::isPending)
                .ifPresent(step -> world.time().reschedule(step, world.nowNanos() + delay.toNanos()));
    }
}
