package dev.heddle.harness.run;

import dev.heddle.harness.random.Mix64;
import dev.heddle.harness.random.NodeRandom;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.strategy.AtCalls;
import dev.heddle.harness.strategy.AtPackets;
import dev.heddle.harness.strategy.AtTimers;
import dev.heddle.harness.strategy.FewFaults;
import dev.heddle.harness.strategy.FuzzSettings;
import dev.heddle.harness.strategy.InSimulatedTime;
import dev.heddle.harness.strategy.Limits;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.harness.strategy.Rollout;
import dev.heddle.harness.strategy.Strategy;
import dev.heddle.harness.strategy.StrategyFactory;
import dev.heddle.harness.strategy.WarmUp;
import dev.heddle.harness.strategy.WithEnd;
import dev.heddle.harness.strategy.WithPreemptions;
import dev.heddle.harness.strategy.WithRounds;
import dev.heddle.harness.workload.Workload;
import java.time.Duration;
import java.util.Optional;

/**
 * An execution identified by the search seed and an execution number. It is reproducible everywhere.
 *
 * @param number the 0-based execution number
 */
public record NumberedExecution(long seed, long number) {
    /** The time between two rounds if the target specifies neither a recovery time nor a reaction time. */
    private static final int DEFAULT_RECOVERY_MILLIS = 10_000;

    /**
     * The parts of a strategy that have their own generators, so that a draw in one part does not affect the others.
     */
    enum Part {
        FEW_FAULTS, PREEMPTIONS, PHASES, TIMES, TIMERS, ROUNDS, ROLLOUT, CALLS, PACKET_FAULTS, PACKETS
    }

    /** Returns the generator for all of the strategy's choices. */
    public Rng rng() {
        return Rng.ofExecution(seed, number);
    }

    Rng rng(Part part) {
        return Rng.ofExecution(Mix64.mix(seed, part.ordinal()), number);
    }

    /** Returns the execution's strategy, with a warm-up, an end and, in simulated time, a time for each choice. */
    public Strategy strategy(StrategyFactory factory, FuzzSettings settings, Coordinator coordinator, Limits limits) {
        Target target = coordinator.target();
        int settleMillis = target.settleMillis();
        if (limits.rounds() == 1 || !coordinator.world().simulated()) {
            return round(factory, settings, coordinator, limits, settleMillis, target.preferences().settleShare());
        }
        int reactionMillis = (int) target.preferences().reaction().toMillis();
        int statedMillis = reactionMillis > 0 ? reactionMillis : settleMillis;
        int recoveryMillis = statedMillis > 0 ? statedMillis : DEFAULT_RECOVERY_MILLIS;
        Rng seeds = rng(Part.ROUNDS);
        return new WithRounds(limits, Duration.ofMillis(recoveryMillis), settings, (round, ofRound) -> {
            int millis = settleMillis > 0 || round == limits.rounds() - 1 ? settleMillis : recoveryMillis;
            return new NumberedExecution(seeds.nextLong(), round)
                    .round(factory, ofRound, coordinator, limits, millis, 1);
        });
    }

    /** Returns the strategy for one round. {@link WithEnd#of} explains the last two parameters. */
    private Strategy round(StrategyFactory factory, FuzzSettings settings, Coordinator coordinator, Limits limits,
            int settleMillis, double settleShare) {
        Target target = coordinator.target();
        Preferences preferences = target.preferences();
        boolean simulated = coordinator.world().simulated();
        Optional<FewFaults> few = FewFaults.draw(settings, simulated ? preferences.reaction() : Duration.ZERO, limits,
                rng(Part.FEW_FAULTS));
        Strategy preempting = new WithPreemptions(factory.create(few.map(FewFaults::rest).orElse(settings), rng()),
                rng(Part.PREEMPTIONS));
        Rng phases = rng(Part.PHASES);
        WithEnd ending = WithEnd.of(preempting, phases, limits, settleMillis, settleShare);
        if (!simulated) {
            return new WarmUp(ending, phases, 0);
        }
        boolean rollout = Rollout.happens(coordinator.world(), settings, phases);
        WithEnd end = rollout ? ending.settlingAt(limits.nanos(), limits)
                : few.map(faults -> ending.settlingAt(faults.nanos(), limits)).orElse(ending);
        Strategy strategy = timed(end, preferences);
        if (few.isPresent()) {
            strategy = few.get().addedTo(strategy);
        }
        // Without a reaction time, the gaps between faults are measured in events, and so they hit calls anyway.
        if (!preferences.reaction().isZero()) {
            strategy = aimed(strategy, end, settings, few.isPresent());
        }
        if (rollout) {
            strategy = new Rollout(strategy, end, settings, rng(Part.ROLLOUT));
        }
        boolean mayWait = !rollout && few.isEmpty() && limits.timed() && target.workload() != Workload.NONE;
        return new WarmUp(strategy, phases, mayWait ? end.nanos() : 0);
    }

    /** @param faulty true if the strategy is certain to inject faults. Some rounds must remain fault-free. */
    private Strategy aimed(Strategy strategy, WithEnd end, FuzzSettings settings, boolean faulty) {
        Strategy aimed = AtCalls.sometimes(strategy, end, settings, rng(Part.CALLS));
        if (faulty || aimed != strategy) {
            aimed = AtPackets.faults(aimed, end, settings, rng(Part.PACKET_FAULTS));
        }
        return AtPackets.ordinary(aimed, end, settings, rng(Part.PACKETS));
    }

    private Strategy timed(WithEnd strategy, Preferences preferences) {
        return AtTimers.sometimes(
                new InSimulatedTime(strategy, rng(Part.TIMES), preferences.reaction()), strategy, rng(Part.TIMERS));
    }

    /** Runs the execution. */
    public Outcome run(Coordinator coordinator, StrategyFactory factory, FuzzSettings settings, StepListener listener) {
        Strategy strategy = strategy(factory, settings, coordinator, coordinator.options().limits());
        coordinator.world().readiness().firstExecution(number == 0);
        try {
            return coordinator.run(NodeRandom.seedOfExecution(seed, number), strategy, listener);
        } finally {
            coordinator.world().readiness().firstExecution(false);
        }
    }
}
