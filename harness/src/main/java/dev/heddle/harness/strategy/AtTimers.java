package dev.heddle.harness.strategy;

import dev.heddle.harness.delivery.SimulatedTime;
import dev.heddle.harness.delivery.Timer;
import dev.heddle.harness.event.Action;
import dev.heddle.harness.event.Intervention;
import dev.heddle.harness.external.Command;
import dev.heddle.harness.random.LogUniform;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.replay.ExternalAction;
import dev.heddle.harness.world.World;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * A strategy that holds back some of another strategy's commands and faults until an application timer is about to
 * fire.
 *
 * <p>An idle timeout, a passivation or a lease expiry opens a window of microseconds after seconds of inactivity.
 * Independently timed interventions neither leave the system idle for that long nor hit the window.
 */
public final class AtTimers implements Strategy {

    /** The fraction of executions that target timers. */
    private static final double SHARE = 0.25;
    /** The range from which each such execution draws the fraction of interventions to hold back. */
    private static final LogUniform HELD = new LogUniform(0.1, 0.8);
    /** The minimum delay of a targeted timer. Interventions hit shorter timers often enough by chance. */
    private static final long SHORTEST_DELAY_NANOS = 100_000_000;
    /** The offset from the timer. Most interventions come before it, because a command takes time to arrive. */
    private static final LogUniform DISTANCE_NANOS = new LogUniform(2e4, 2e7);
    private static final double BEFORE = 0.8;
    /** The maximum number of interventions around one timer. A burst covers more of its window for the same wait. */
    private static final int MAX_BURST = 5;
    private static final int MAX_DRAWS = 200;
    /** The maximum number of timers that one intervention waits for if they keep being cancelled. */
    private static final int MAX_ATTEMPTS = 6;

    private final Strategy strategy;
    private final WithEnd end;
    private final Rng rng;
    private final double share;
    private final Deque<ExternalAction> held = new ArrayDeque<>();
    /** The times at which the held interventions happen. */
    private final Deque<Long> releases = new ArrayDeque<>();
    private Timer timer;
    private int attempts;

    private AtTimers(Strategy strategy, WithEnd end, Rng rng) {
        this.strategy = strategy;
        this.end = end;
        this.rng = rng;
        share = HELD.next(rng);
    }

    /**
     * Returns the strategy for an execution in simulated time, often the given strategy unchanged.
     *
     * @param end the part of that strategy that ends its interventions
     */
    public static Strategy sometimes(Strategy strategy, WithEnd end, Rng rng) {
        return rng.chance(SHARE) ? new AtTimers(strategy, end, rng) : strategy;
    }

    @Override
    public Action choose(World world) {
        if (held.isEmpty()) {
            boolean inGroup = end.atOnce();
            Action action = strategy.choose(world);
            attempts = 0;
            if (inGroup || !(action instanceof Intervention timed) || !isWorthHolding(timed.action())
                    || !rng.chance(share) || !aim(world)) {
                return action;
            }
            held.add((ExternalAction) timed.action());
            fillBurst(world);
        }
        long now = world.nowNanos();
        boolean cancelled = !timer.armed() && now < timer.deadlineNanos();
        if (end.isOver(world) || cancelled && !aim(world)) {
            releases.clear();
        }
        long at = releases.isEmpty() ? now : Math.max(now, releases.peek());
        if (world.time().nextNanos() <= at) {
            return world.time().next();
        }
        releases.poll();
        ExternalAction released = held.remove();
        return released.possible(world) ? new Intervention(at - World.EPOCH_NANOS, released) : choose(world);
    }

    private static boolean isWorthHolding(Action action) {
        return action instanceof ExternalAction external && !external.last()
                && (external instanceof Command || !external.faultFree());
    }

    /**
     * Draws further interventions back to back. A burst that contains a group, such as an outage, happens at a single
     * instant.
     */
    private void fillBurst(World world) {
        for (int draws = 0; end.atOnce() || draws < MAX_DRAWS && held.size() < releases.size(); draws++) {
            if (end.atOnce()) {
                releases.retainAll(List.of(releases.element()));
            }
            Action action = end.choose(world);
            if (isWorthHolding(action)) {
                held.add((ExternalAction) action);
            }
        }
    }

    /** Chooses the timer to wait for. Returns false if there is none. */
    private boolean aim(World world) {
        long leftNanos = end.nanos() - world.readiness().elapsedNanos();
        List<Timer> timers = world.armed().stream().filter(Timer::isOfApplication).filter(armed -> {
            long delay = SimulatedTime.dueNanos(armed) - world.nowNanos();
            return delay >= SHORTEST_DELAY_NANOS && delay < leftNanos;
        }).toList();
        if (timers.isEmpty() || attempts++ >= MAX_ATTEMPTS) {
            return false;
        }
        timer = timers.get(rng.nextInt(timers.size()));
        int count = held.isEmpty() ? 1 + rng.nextInt(MAX_BURST) : releases.size();
        releases.clear();
        Stream.generate(this::nearTimer).limit(count).sorted()
                .forEach(releases::add);
        return true;
    }

    private long nearTimer() {
        long distance = (long) DISTANCE_NANOS.next(rng);
        long from = SimulatedTime.dueNanos(timer) + (rng.chance(BEFORE) ? -distance : distance);
        return SimulatedTime.roundest(from, from + distance / 10);
    }
}
