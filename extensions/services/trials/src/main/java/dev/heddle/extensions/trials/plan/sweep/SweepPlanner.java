package dev.heddle.extensions.trials.plan.sweep;

import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import dev.heddle.harness.search.ledger.Matrix;
import dev.heddle.harness.search.strategy.SweepLimits;
import dev.heddle.harness.search.trial.Batch;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Prerequisite;
import dev.heddle.harness.search.trial.Priority;
import dev.heddle.harness.search.trial.SearchPhase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The planner of the sweep, which makes each distinct call fail once in each tolerated way. See Filibuster (Meiklejohn
 * et al., SoCC 2021) and Rainmaker (Chen et al., NSDI 2023).
 *
 * <p>The first batches have one fault at each call of the {@link CallSurvey}. The calls that these cause during
 * recovery get a second fault in the later batches.
 */
final class SweepPlanner implements Planner {
    /** The groups of trials, in the order in which they run. */
    enum Tier {
        /** One fault at each call that a request causes, or two at a change. A pass needs these. */
        REQUIRED,
        REQUEST,
        BACKGROUND,
        STARTUP,
        /** The faults that the comparisons of a list try too. They are repeated for the sake of their second faults. */
        COMPARED,
        SECOND_FAULT
    }

    private final Baseline baseline;
    private final SweepLimits limits;
    private final boolean sharesRounds;
    private final Set<Claim.CallFails> required = new HashSet<>();
    private final List<List<FaultTrial>> singleFaults;

    /** The second faults that each finished batch of single faults has revealed. */
    private final Map<Long, List<FaultTrial>> revealed = new HashMap<>();

    private final List<List<FaultTrial>> secondFaults = new ArrayList<>();
    private final Set<Claim.CallFails> plannedSecondFaults = new HashSet<>();
    /** The number of first batches whose second faults have been planned. */
    private long expanded;

    /** @param sharesRounds true if several trials can share a recovery phase */
    SweepPlanner(Baseline baseline, SweepLimits limits, boolean sharesRounds) {
        this.baseline = baseline;
        this.limits = limits;
        this.sharesRounds = sharesRounds;
        baseline.trials.stream().filter(FaultTrial::isAllowed).map(trial -> trial.last().row())
                .filter(Matrix.Row::causedByRequest).distinct().map(this::trialsAt).filter(this::needsOwnResult)
                .flatMap(SweepPlanner::requiredOf).forEach(trial -> required.add(trial.id()));
        singleFaults = inBatches(baseline.trials);
    }

    private static Stream<FaultTrial> requiredOf(List<FaultTrial> atCall) {
        Stream<FaultTrial> losses =
                atCall.stream().filter(trial -> trial.last().row().needsLoss(trial.last().fault()));
        return Stream.concat(Stream.of(atCall.get(0)), losses);
    }

    /** Returns false for a call that the comparisons cover, with a fault of their own or with a restart. */
    private boolean needsOwnResult(List<FaultTrial> atCall) {
        FaultTrial first = atCall.get(0);
        boolean isCoveredByRestart = first.sequence().isList() && first.last().hitsReplyToClient();
        return !isCoveredByRestart && atCall.stream().noneMatch(baseline::isCompared);
    }

    Baseline baseline() {
        return baseline;
    }

    /** Returns the entries of the trials that a pass needs. */
    Ledger requiredTrials() {
        Map<Claim, LedgerEntry> entries = new HashMap<>();
        for (int batch = 0; batch < singleFaults.size(); batch++) {
            for (FaultTrial trial : singleFaults.get(batch)) {
                if (tierOf(trial) == Tier.REQUIRED) {
                    entries.put(trial.id(), LedgerEntry.requiredIn(batch));
                }
            }
        }
        return Ledger.of(entries);
    }

    @Override
    public Priority priority(long number) {
        boolean isRequired =
                number < singleFaults.size() && tierOf(singleFaults.get((int) number).get(0)) == Tier.REQUIRED;
        return isRequired ? Priority.REQUIRED : Priority.OPTIONAL;
    }

    @Override
    public synchronized Optional<Prerequisite> prerequisite(long number) {
        boolean isPlanned = number < singleFaults.size() + secondFaults.size() || expanded == singleFaults.size();
        return isPlanned ? Optional.empty() : Optional.of(new Prerequisite.OwnBatch(expanded));
    }

    @Override
    public synchronized Optional<Batch<?>> batch(long number) {
        Optional<List<FaultTrial>> trials =
                Stream.concat(singleFaults.stream(), secondFaults.stream()).skip(number).findFirst();
        SearchPhase phase = priority(number).isUrgent() ? SearchPhase.REQUIRED_FAULTS : SearchPhase.EXPLORING;
        return trials.map(some -> new Batch<>(
                phase, some.stream().map(this::trialOf).toList(), context -> new SweepPlayer(this, number, context)));
    }

    SweepTrial trialOf(FaultTrial plan) {
        return new SweepTrial(plan, TrialExecution.Pace.QUICK, tierOf(plan) == Tier.REQUIRED);
    }

    /** Returns the next fault at the call of a required trial without a result, unless that fault is required too. */
    Optional<SweepTrial> substituteFor(SweepTrial trial) {
        if (!trial.isRequired()) {
            return Optional.empty();
        }
        return trialsAt(trial.plan().last().row()).stream().dropWhile(other -> !other.equals(trial.plan())).skip(1)
                .findFirst().filter(next -> !required.contains(next.id()))
                .map(next -> new SweepTrial(next, TrialExecution.Pace.QUICK, true));
    }

    /** Records the second faults that a batch has revealed. They are planned in the order of the batches. */
    synchronized void addSecondFaults(long batch, List<FaultTrial> trials) {
        revealed.putIfAbsent(batch, trials);
        while (expanded < singleFaults.size() && revealed.containsKey(expanded)) {
            List<FaultTrial> unplanned = new ArrayList<>();
            for (FaultTrial trial : revealed.get(expanded)) {
                if (trial.isAllowed() && !plannedSecondFaults.contains(trial.id())) {
                    plannedSecondFaults.add(trial.id());
                    unplanned.add(trial);
                }
            }
            secondFaults.addAll(inBatches(unplanned));
            expanded++;
        }
    }

    /** Returns the trials at a call, likeliest failure first. */
    private List<FaultTrial> trialsAt(Matrix.Row row) {
        return baseline.trials.stream().filter(trial -> trial.last().row().equals(row))
                .sorted(Comparator.comparingInt(FaultTrial::rank)
                        .thenComparingInt(trial -> trial.hidesVisibleEffect() ? 0 : 1))
                .toList();
    }

    Tier tierOf(FaultTrial trial) {
        return switch (trial.last().row().stage()) {
            case REQUEST -> tierOfRequest(trial);
            case POLL -> Tier.BACKGROUND;
            case STARTUP -> Tier.STARTUP;
            case RETRY, FAILOVER, RESTART -> Tier.SECOND_FAULT;
        };
    }

    private Tier tierOfRequest(FaultTrial trial) {
        if (required.contains(trial.id())) {
            return Tier.REQUIRED;
        }
        return baseline.isCompared(trial) ? Tier.COMPARED : Tier.REQUEST;
    }

    /** Divides trials into batches. Within a tier, cheap trials overtake the costly ones that do not fit. */
    private List<List<FaultTrial>> inBatches(List<FaultTrial> trials) {
        List<FaultTrial> left = new ArrayList<>(trials.stream().filter(FaultTrial::isAllowed).toList());
        left.sort(Comparator.comparing(this::tierOf).thenComparingInt(FaultTrial::rank));
        List<List<FaultTrial>> divided = new ArrayList<>();
        while (!left.isEmpty()) {
            divided.add(takeBatch(left));
        }
        return List.copyOf(divided);
    }

    private List<FaultTrial> takeBatch(List<FaultTrial> left) {
        List<FaultTrial> batch = new ArrayList<>();
        int costly = 0;
        int next = 0;
        while (batch.size() < limits.trials() && next < left.size() && tierOf(left.get(next)) == tierOf(left.get(0))) {
            if (!isCostly(left.get(next))) {
                batch.add(left.remove(next));
            } else if (costly < limits.costlyTrials()) {
                batch.add(left.remove(next));
                costly++;
            } else {
                next++;
            }
        }
        return List.copyOf(batch);
    }

    private boolean isCostly(FaultTrial trial) {
        return !sharesRounds || trial.needsFreshStart() || trial.disturbsNodes();
    }
}
