package dev.heddle.extensions.trials.plan.sweep;

import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.routine.TrialDurations;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.trial.TrialContext;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.phase.PhaseView;
import java.util.concurrent.TimeUnit;

/**
 * The scenario that one worker sweeps, with the sweep's limits and durations. Waits are scaled down for rounds that are
 * shorter than {@value #ROUND_SECONDS} seconds.
 *
 * @param seed the search's seed
 */
record SweepContext(Coordinator coordinator, FuzzSettings settings, long seed) {
    /** The number of random requests in a survey. */
    static final int SURVEY_REQUESTS = 8;
    /** The number of random requests after each trial. */
    private static final int CHECK_REQUESTS = 4;

    /** The most trials in one execution, whose history must fit into memory. */
    static final int MAX_TRIALS_PER_EXECUTION = 32;
    /** The most rounds in one execution, for the same reason. */
    static final int MAX_ROUNDS_PER_EXECUTION = 24;

    /** The length of round for which the spans are stated. A round without a time limit is taken to be this long. */
    private static final long ROUND_SECONDS = 90;

    /** The periods for which a trial waits. */
    enum Span {
        /** The time between two requests. */
        GAP(1),
        /** The shortest time without calls after which a system is quiet. */
        CALM(5),
        /** The duration of one level of a peer's slowness. */
        SLOWNESS(20),
        /** The time in which a system notices a failure, unless it has a longer session timeout. */
        OUTAGE(TrialDurations.OUTAGE.toSeconds()),
        /** The longest delay before a retry that a trial waits for. */
        BACKOFF(TrialDurations.LONGEST_DELAY.toSeconds());

        private final long seconds;

        Span(long seconds) {
            this.seconds = seconds;
        }
    }

    /** A point in an execution, which is reached at a time or after a number of deliveries, whichever comes first. */
    record Deadline(long nanos, long deliveries) {
        long dueNanos(World world) {
            return world.deliveries() >= deliveries ? world.nowNanos() : nanos;
        }
    }

    static SweepContext of(TrialContext context) {
        return new SweepContext(context.coordinator(), context.settings(), context.seed());
    }

    World world() {
        return coordinator.world();
    }

    private Limits limits() {
        return coordinator.options().limits();
    }

    private long roundNanos() {
        return limits().timed() ? limits().nanos() : TimeUnit.SECONDS.toNanos(ROUND_SECONDS);
    }

    long nanos(Span span) {
        long nanosPerSpanSecond = Math.min(TimeUnit.SECONDS.toNanos(1), roundNanos() / ROUND_SECONDS);
        return nanosPerSpanSecond * span.seconds;
    }

    /** Returns a span's share of the deliveries of a round. */
    private long deliveries(Span span) {
        long deliveriesPerSpanSecond = limits().deliveries() / ROUND_SECONDS;
        return deliveriesPerSpanSecond * span.seconds;
    }

    /** Returns the end of a span that begins at the given time. */
    Deadline after(Span span, long fromNanos) {
        // A small limit rounds the share down to 0, and the span must not be over before it has begun.
        long deliveriesInSpan = deliveries(span) + 1;
        return new Deadline(fromNanos + nanos(span), world().deliveries() + deliveriesInSpan);
    }

    /** Returns the point at which a fraction of the current round is over. It leaves room for a recovery phase. */
    Deadline partOfRound(double fraction) {
        PhaseView phases = world().phases();
        long roundStartNanos = world().nowNanos() - phases.roundElapsedNanos();
        long roundStartDeliveries = world().deliveries() - phases.deliveriesInRound();
        // The recovery phase must begin before the limit is reached, even if the span's share is 0.
        long reservedForRecovery = deliveries(Span.CALM) + 1;
        long usableDeliveries = limits().deliveries() - reservedForRecovery;
        return new Deadline(roundStartNanos + (long) (fraction * roundNanos()),
                roundStartDeliveries + (long) (fraction * usableDeliveries));
    }

    /** Returns the end of a phase that begins at the given time, in a round that may have had other phases. */
    Deadline roundFrom(long nanos) {
        return new Deadline(nanos + roundNanos(), partOfRound(1).deliveries);
    }

    /** Returns the most commands in one execution. */
    int maxCommands() {
        return maxCommands(settings);
    }

    static int maxCommands(FuzzSettings settings) {
        return settings.sendsCommands() ? settings.sweep().commands() : 0;
    }

    /** Returns the number of requests that follow a trial, or overtake its slow call. */
    int checkRequests() {
        return Math.min(settings.limitsCommands() ? 1 : CHECK_REQUESTS, maxCommands());
    }

    /** Returns the number of requests while a dependency is down. If each leaks something, they exhaust a pool. */
    int outageRequests() {
        return settings.limitsCommands() ? checkRequests() : (int) (Span.OUTAGE.seconds / Span.GAP.seconds);
    }

    /** Returns the number of requests while a peer stays slow. They show the backlog that builds up. */
    int slownessRequests() {
        return settings.limitsCommands() ? checkRequests() : (int) (2 * Span.SLOWNESS.seconds / Span.GAP.seconds);
    }

    /** Returns true if an execution may go on after a recovery phase. */
    boolean allowsRounds() {
        if (!settings.restarts()) {
            // A recovery phase between two rounds would restart something that the scenario leaves down.
            return false;
        }
        if (limits().singleRound()) {
            return false;
        }
        // Without either time, nothing tells when the system is ready for another round.
        boolean hasRecoveryTime = coordinator.target().recoveryMillis() > 0;
        return hasRecoveryTime || !coordinator.target().preferences().reaction().isZero();
    }

    /** Returns true if a round may be prolonged, so that several trials can share its recovery phase. */
    boolean allowsLongRounds() {
        return allowsRounds() && limits().timed();
    }
}
