package dev.heddle.harness.search.sweep;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The results that the workers in a process share, to avoid repeating work. Thread-safe. */
public final class SharedSweep {

    /** The second faults that each finished batch has revealed. */
    final Map<Integer, List<FaultTrial>> secondFaults = new ConcurrentHashMap<>();
    volatile Optional<SweepPlan> plan = Optional.empty();
    private final Map<Matrix.CellId, SweepPlan.Tier> done = new ConcurrentHashMap<>();

    /** Returns the number of first batches that have a trial which a pass needs; 0 before the survey. */
    public int owedBatches() {
        return plan.map(SweepPlan::owedBatches).orElse(0);
    }

    /** Returns the number of first batches that have single faults. Later ones depend on their results. */
    public int singleFaultBatches() {
        return plan.map(known -> known.batches.size()).orElse(0);
    }

    /** Returns the number of trials that a pass needs. */
    public int owedTrials() {
        return plan.map(SweepPlan::owedTrials).orElse(0);
    }

    /** Returns the number of trials that have run. The recovery phase that they share may be still to come. */
    public int trialsDone() {
        return done.size();
    }

    public int owedTrialsDone() {
        return Collections.frequency(done.values(), SweepPlan.Tier.OWED);
    }

    void trialRan(FaultTrial trial) {
        done.put(trial.id(), plan.orElseThrow().tierOf(trial));
    }
}
