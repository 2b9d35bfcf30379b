package dev.heddle.extensions.trials.plan.sweep;

import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.trial.Attempt;
import dev.heddle.harness.search.trial.Batch;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Priority;
import dev.heddle.harness.search.trial.SearchPhase;
import dev.heddle.harness.search.trial.TrialContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The planner of one execution that sends requests at the same time, without faults. Many bugs of services need nothing
 * else, and faults tend to hide them. Bursts of random requests alternate with bursts of one kind.
 */
public final class BurstPlanner implements Planner {
    private static final int BURST = 3;
    private static final int MIN_BURSTS = 8;
    /** Separates the random numbers of these requests from those of the surveys. */
    private static final int SEQUENCE = -1;

    private final FaultTrial requests;
    private final Priority priority;

    /** @param kinds the kinds of request in the workload */
    BurstPlanner(List<String> kinds, int maxCommands, Priority priority) {
        this.priority = priority;
        int count = Math.min(BURST * Math.max(MIN_BURSTS, 2 * kinds.size()), maxCommands);
        Map<Integer, String> byPosition = new HashMap<>();
        for (int position = 0; position < count && !kinds.isEmpty(); position++) {
            int burst = position / BURST;
            if (burst % 2 == 1) {
                byPosition.put(position, kinds.get(burst / 2 % kinds.size()));
            }
        }
        requests = FaultTrial.withoutFaults(new RequestSequence(SEQUENCE, byPosition, BURST), count);
    }

    /**
     * Returns the planner for a target. Plain actors need none, as their many random executions overlap commands.
     * Neither does a list, whose requests are overlapped in pairs.
     */
    public static Planner of(Target target, FuzzSettings settings, RunOptions run, Priority priority) {
        boolean hasProcesses = !target.declarations().processes().isEmpty();
        if (!hasProcesses || target.workload().isOnlyList()) {
            return Planner.NONE;
        }
        if (!settings.allowsTrials(run) || SweepContext.maxCommands(settings) < 2) {
            return Planner.NONE;
        }
        return new BurstPlanner(target.workload().catalog().kinds(), settings.maxCommands(), priority);
    }

    @Override
    public Optional<Batch<?>> batch(long number) {
        return number == 0 ? Optional.of(Batch.of(SearchPhase.WITHOUT_FAULTS, requests, BurstPlanner::run))
                : Optional.empty();
    }

    @Override
    public Priority priority(long number) {
        return number == 0 ? priority : Priority.OPTIONAL;
    }

    private static Attempt<FaultTrial> run(TrialContext context, FaultTrial requests) {
        TrialExecution execution = TrialExecution.alone(SweepContext.of(context), new Baseline());
        Outcome outcome = execution.run(requests);
        TrialStatus status = context.conclude(outcome, execution.words());
        return Attempt.of(requests, status).recording(Ledger.of(new Claim.Bursts(), status));
    }
}
