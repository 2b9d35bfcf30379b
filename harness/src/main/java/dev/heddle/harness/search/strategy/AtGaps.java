package dev.heddle.harness.search.strategy;

import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.LogUniform;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.SimulatedTime;
import dev.heddle.harness.world.delivery.Timer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The source of independent commands and faults, which follow each other at random gaps.
 *
 * <p>A gap is a duration, a number of steps, or the wait for an application timer. Durations alone would rarely hit the
 * microseconds between two steps, or the window that an idle timeout or a lease opens after seconds of inactivity.
 */
final class AtGaps implements PerturbationSource {
    private final RandomStrategy moves;
    private final Rng rng;
    private final double timerRate;
    private final LogUniform gapNanos;
    private final LogUniform gapSteps;

    /** The fraction of gaps that are measured in steps. */
    private final double bySteps;

    /** The times around {@link #timer} at which the next perturbations happen. */
    private final Deque<Long> burst = new ArrayDeque<>();
    private @Nullable Timer timer;
    private boolean wantsTimer;

    private long earliestNanos;
    private int stepsLeft;
    private boolean planned;

    /** @param reaction the time that the target takes to react to a fault, or zero if it reacts only to messages */
    AtGaps(RandomStrategy moves, Duration reaction, Profile profile, Rng rng) {
        this.moves = moves;
        this.rng = rng;
        timerRate = profile.timerRate();
        wantsTimer = rng.chance(timerRate);
        gapNanos = new LogUniform(Profile.INSTANT_NANOS.quantile(0), reaction.isZero()
                ? Profile.MOMENT_NANOS.next(rng)
                : reaction.toNanos() * Profile.GAP_REACTIONS.next(rng));
        gapSteps = new LogUniform(1, rng.nextLogUniform(1, Profile.MAX_BURST));
        bySteps = reaction.isZero() ? drawShareOfSteps(rng) : 0;
    }

    private static double drawShareOfSteps(Rng rng) {
        return rng.chance(Profile.MOSTLY) ? 1 : rng.nextDouble();
    }

    @Override
    public void plan(World world, Agenda agenda) {
        long dueNanos = world.time().nextNanos();
        earliestNanos = Math.max(earliestNanos, world.nowNanos());
        if (planned) {
            return;
        }
        // In an idle system, no step would ever end the gap.
        boolean isIdle = world.time().next() == null;
        if (!isIdle && stepsLeft > 0) {
            stepsLeft--;
            return;
        }
        if (!isIdle && dueNanos <= earliestNanos) {
            return;
        }
        if (timer != null && !burst.isEmpty() && wasCancelled(timer, world)) {
            burst.clear();
            wantsTimer = rng.chance(Profile.MOSTLY);
        }
        if (wantsTimer && burst.isEmpty()) {
            aimAtTimer(world.armed(), world.nowNanos(), agenda.endNanos());
        }
        if (burst.isEmpty()) {
            planAfterGap(world, agenda, dueNanos);
        } else if (burst.element() < dueNanos) {
            add(agenda, burst.remove(), () -> moves.drawCommandOrFault(world));
        }
    }

    private static boolean wasCancelled(Timer timer, World world) {
        return !timer.armed() && world.nowNanos() < timer.deadlineNanos();
    }

    private void planAfterGap(World world, Agenda agenda, long dueNanos) {
        long gap = (long) gapNanos.next(rng);
        long from = world.time().next() != null && rng.chance(Profile.RARELY)
                ? Math.max(earliestNanos, dueNanos - (long) Profile.INSTANT_NANOS.next(rng))
                : earliestNanos;
        long nanos = SimulatedTime.roundest(from, Math.min(dueNanos, from + gap));
        stepsLeft = rng.chance(bySteps) ? (int) gapSteps.next(rng) : 0;
        earliestNanos = stepsLeft > 0 ? nanos : nanos + gap;
        add(agenda, nanos, () -> moves.drawAny(world));
    }

    private void add(Agenda agenda, long nanos, Supplier<List<Action>> draw) {
        planned = true;
        agenda.add(nanos, () -> {
            planned = false;
            List<Action> actions = draw.get();
            if (actions.isEmpty() || actions.get(0) instanceof Pending) {
                return List.of();
            }
            wantsTimer = rng.chance(timerRate);
            return actions;
        });
    }

    private void aimAtTimer(List<Timer> armedTimers, long nowNanos, long endNanos) {
        List<Timer> timers = armedTimers.stream().filter(armed -> armed.isOfApplication()
                && SimulatedTime.dueNanos(armed) - nowNanos >= Profile.MIN_TIMER_NANOS
                && SimulatedTime.dueNanos(armed) < endNanos).toList();
        if (!timers.isEmpty()) {
            wantsTimer = false;
            Timer target = rng.pick(timers);
            timer = target;
            int count = rng.nextBetween(1, Profile.MAX_BURST);
            Stream.generate(() -> nanosNear(target)).limit(count).sorted().forEach(burst::add);
        }
    }

    private long nanosNear(Timer target) {
        long offset = Profile.offsetNanos(Profile.INSTANT_NANOS, rng);
        long from = SimulatedTime.dueNanos(target) + offset;
        return SimulatedTime.roundest(from, from + Math.abs(offset) / 2);
    }
}
