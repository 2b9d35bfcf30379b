package dev.heddle.extensions.trials.plan.sweep;

import dev.heddle.extensions.trials.plan.sweep.SweepContext.Span;
import dev.heddle.extensions.trials.plan.sweep.TrialPhase.PhaseEnd;
import dev.heddle.extensions.trials.plan.sweep.TrialPhase.Script;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.inject.phase.NextRound;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.ExecutionEnd;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.run.routine.Routine;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.strategy.Profile;
import dev.heddle.harness.search.strategy.Round;
import dev.heddle.harness.search.strategy.RoundInterleaving;
import dev.heddle.harness.support.Initializer;
import dev.heddle.harness.support.random.NodeRandom;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.SearchPosition;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.SimulatedTime;
import dev.heddle.harness.world.error.HookError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An execution that starts the system once, and runs as many trials as it can. Each trial injects its faults, and then
 * sends further requests that show whether the system still works.
 *
 * <pre>
 *      ┌────── next trial ──────┐
 *      ▼                        │
 *   faults ── settled ──▶ brief check ── settled ──▶ check ──▶ recovery phase ──▶ next trial
 *      │                        │                      ▲
 *      └────────────────────────┴──▶ recovery phase ───┘
 * </pre>
 *
 * <p>A recovery phase costs far more than a request. So trials take the upper path while no reply is missing, and
 * share the last recovery phase. Otherwise the properties are decided at once, because a request could hide a stall.
 */
final class TrialExecution implements Strategy {

    /** The share of a round that a trial's faults get if there cannot be a second round. */
    private static final double FAULT_SHARE = 0.75;
    /** The share of a round's deliveries after which no further trial begins in it. */
    private static final double SHARED_DELIVERIES = 0.5;
    /** The number of times that a trial sends new requests if its call has not come, before it gets a fresh start. */
    private static final int MAX_MISSES = 3;

    /** The ways to run trials. */
    enum Pace {
        /** Trials share a recovery phase if they can. A failure may then be due to any of them. */
        QUICK,
        /** Each trial takes the lower path. */
        THOROUGH
    }

    /** The trials that can follow the first one. */
    interface TrialSource {
        /** Returns true if a trial that meets a condition is waiting. */
        default boolean has(Predicate<FaultTrial> wanted) {
            return false;
        }

        /** Removes and returns the next trial that meets a condition. */
        default Optional<FaultTrial> take(Predicate<FaultTrial> wanted) {
            return Optional.empty();
        }

        /** Receives a trial whose faults have taken effect. */
        default void ran(TrialRun run) {}
    }

    /** One run of a trial. */
    static final class TrialRun {
        final FaultTrial trial;
        /** The phase with the trial's faults; empty if the execution failed before its first step. */
        Optional<TrialPhase> faults = Optional.empty();
        /** The result if the properties hold. */
        TrialStatus status = TrialStatus.NOT_TRIED;
        /** True if the failed call was retried during a later trial, which cannot tell what the retry causes. */
        boolean retriedLate;
        private int misses;

        private TrialRun(FaultTrial trial) {
            this.trial = trial;
        }

        Ledger entryWith(TrialStatus result) {
            return Ledger.of(trial.id(), LedgerEntry.of(result, faults.map(TrialPhase::events).orElse("")));
        }
    }

    private final SweepContext context;
    private final Baseline baseline;
    private final Pace pace;
    private final TrialSource source;
    private final List<TrialRun> runs = new ArrayList<>();
    private final Routine program = Routine.later(this::allRounds);
    private TrialRequests requests;
    /** The phase that was prepared last. */
    private TrialPhase phase;
    /** True if the last trial has got all the requests that follow its faults. */
    private boolean isChecked;
    /** The number of runs whose last recovery phase has passed. */
    private int judged;
    private int rounds;
    /** True if some round has had more than one phase. */
    private boolean tookShortcut;

    TrialExecution(SweepContext context, Baseline baseline, Pace pace, TrialSource source) {
        this.context = context;
        this.baseline = baseline;
        this.pace = context.allowsLongRounds() ? pace : Pace.THOROUGH;
        this.source = source;
    }

    /** Returns an execution with only one trial. */
    static TrialExecution alone(SweepContext context, Baseline baseline) {
        return new TrialExecution(context, baseline, Pace.THOROUGH, new TrialSource() {});
    }

    /** Runs the execution. All executions of a sweep have the same seed, and so begin alike. */
    @Initializer
    Outcome run(FaultTrial first) {
        requests = new TrialRequests(context, first.sequence());
        runs.add(new TrialRun(first));
        Coordinator coordinator = context.coordinator();
        long seed = NodeRandom.seedOfExecution(context.seed(), 0);
        SearchPosition position = first.faults().isEmpty() ? SearchPosition.FIRST : SearchPosition.OTHER;
        try {
            Outcome outcome = coordinator.run(seed, this, StepListener.NONE, position);
            if (outcome instanceof Outcome.Passed) {
                ended(coordinator);
            } else {
                suspectLast();
            }
            return outcome;
        } catch (HookError error) {
            suspectLast();
            return new Outcome.Faulty(error);
        } finally {
            context.world().port().calls().stopListening();
        }
    }

    /** The final checks follow the last recovery phase, so a failure may come after all trials have been judged. */
    private void suspectLast() {
        judged = Math.min(judged, runs.size() - 1);
    }

    private void ended(Coordinator coordinator) {
        if (last().status == TrialStatus.NOT_TRIED) {
            last().status = last().faults.map(TrialPhase::status).orElse(TrialStatus.NOT_REACHED);
        }
        if (coordinator.end() != ExecutionEnd.DELIVERY_LIMIT && coordinator.undecided().isEmpty()) {
            judged = runs.size();
        }
    }

    /** Returns the runs after which all properties held. */
    List<TrialRun> judged() {
        return runs.subList(0, judged);
    }

    /** Returns the other runs, of which any may have caused a failure, or left a property undecided. */
    List<TrialRun> suspects() {
        return runs.subList(judged, runs.size());
    }

    /** Returns true if the execution has run one trial, exactly as the thorough pace would. */
    boolean isSingleThoroughTrial() {
        return runs.size() == 1 && !tookShortcut;
    }

    TrialRun last() {
        return runs.getLast();
    }

    /** Returns a one-line description of the last trial. */
    String words() {
        FaultTrial trial = last().trial;
        String own = last().faults.map(faults -> trial.withRequests(faults.seen.requests).words(faults.injected))
                .orElse(trial.words(0));
        return runs.size() > 1 ? own + ", after other trials" : own;
    }

    @Override
    public @Nullable Action choose(World world) {
        return program.next();
    }

    private Routine allRounds() {
        prepareFaults(0);
        return Routine.of(round(), Routine.whileAny(this::nextRound));
    }

    /** Returns a round that begins with the prepared phase, unless the system fails to start. */
    private Routine round() {
        return Routine.of(this::nextStepOfStartup, Routine.later(() -> {
            World world = context.world();
            if (!world.phases().isReady()) {
                return Routine.NOTHING;
            }
            phase.begin(world.nowNanos(), context.partOfRound(context.allowsRounds() ? 1 : FAULT_SHARE));
            return Routine.of(preparedPhase(), pace == Pace.QUICK ? shortcuts() : Routine.NOTHING,
                    Routine.later(this::checkInOnlyRound), Routine.once(() -> recoveryPhase(world)));
        }));
    }

    private @Nullable Action nextStepOfStartup() {
        World world = context.world();
        Optional<Node> unstarted = world.nodes().stream().filter(node -> node.incarnation() == 0).findFirst();
        if (unstarted.isPresent()) {
            return new Boot(unstarted.get().name());
        }
        return world.phases().isReady() ? null : Round.warmUp(world);
    }

    private Routine preparedPhase() {
        return Routine.of(phase, Routine.run(this::noteResult));
    }

    private void noteResult() {
        if (isAtFaults()) {
            last().status = phase.status();
            if (last().status == TrialStatus.PASSED) {
                source.ran(last());
            }
        }
        for (TrialRun run : suspects()) {
            run.retriedLate |= run.faults.filter(faults -> faults.isRetriedIn(phase)).isPresent();
        }
    }

    private boolean isAtFaults() {
        return last().faults.equals(Optional.of(phase));
    }

    private boolean hasMissedCall() {
        return isAtFaults() && phase.injected == 0 && phase.ended() != PhaseEnd.LIMIT;
    }

    private boolean hasSettled() {
        return phase.ended() == PhaseEnd.SETTLED && !hasMissedCall();
    }

    /** Returns the phases that follow the first one of a round, until the properties must be decided. */
    private Routine shortcuts() {
        return Routine.of(Routine.later(this::briefChecks),
                Routine.whileAny(
                        () -> nextFaults().map(faults -> Routine.of(faults, Routine.later(this::briefChecks)))),
                Routine.later(this::sharedCheck));
    }

    /** Prepares a phase, which begins where the last one has ended. */
    private Routine inSameRound(Runnable preparation) {
        TrialPhase over = phase;
        preparation.run();
        tookShortcut = true;
        phase.follow(over);
        return preparedPhase();
    }

    private Routine briefChecks() {
        if (!hasSettled()) {
            return Routine.NOTHING;
        }
        return Routine.of(briefCheck(), Routine.later(() -> deservesSecondCheck() ? briefCheck() : Routine.NOTHING));
    }

    private Routine briefCheck() {
        return inSameRound(() -> phase = checkPhase(0, 1, PhaseEnd.SETTLED));
    }

    /** Returns true if only the first request after a fault has failed, as it does on a pool's broken connection. */
    private boolean deservesSecondCheck() {
        return phase.ended() == PhaseEnd.QUIET && phase.seen.sawError && requests.left() > 0
                && context.coordinator().isSettled();
    }

    /** Returns the faults of the last trial once more, or those of another one, if the round can go on. */
    private Optional<Routine> nextFaults() {
        FaultTrial trial = last().trial;
        if (hasMissedCall() && trial.requests() > 0 && last().misses < MAX_MISSES && fits(trial)) {
            // The call may need other values, or the effects of the requests before it in the survey.
            last().misses++;
            return Optional.of(inSameRound(() -> prepareFaults(0)));
        }
        return hasMissedCall() || hasSettled()
                ? takeForSameRound().map(next -> inSameRound(() -> prepareTrial(next))) : Optional.empty();
    }

    private Optional<FaultTrial> takeForSameRound() {
        // A fault that has not taken effect yet could hit the next trial. Only a recovery phase removes it.
        if (last().trial.disturbsNodes() || last().status == TrialStatus.NO_EFFECT) {
            return Optional.empty();
        }
        if (context.world().deliveries() > context.partOfRound(SHARED_DELIVERIES).deliveries()) {
            return Optional.empty();
        }
        return hasRoom() ? source.take(trial -> !trial.disturbsNodes() && fits(trial)) : Optional.empty();
    }

    /** Returns the one full check of the trials that have shared a round. */
    private Routine sharedCheck() {
        if (hasSettled()) {
            // The brief check has sent the first request of the full one.
            return inSameRound(() -> prepareCheck(1));
        }
        boolean earlierTrialsAwaitCheck = hasMissedCall() && suspects().size() > 1;
        return earlierTrialsAwaitCheck ? inSameRound(() -> prepareCheck(0)) : Routine.NOTHING;
    }

    /** Returns the check of a scenario that allows no second round. */
    private Routine checkInOnlyRound() {
        if (context.allowsRounds() || !needsCheck()) {
            return Routine.NOTHING;
        }
        long nanos = phase.seen.endNanos;
        prepareCheck(0);
        phase.begin(nanos, context.partOfRound(1));
        return preparedPhase();
    }

    private boolean hasRoom() {
        return runs.size() < SweepContext.MAX_TRIALS_PER_EXECUTION && rounds < SweepContext.MAX_ROUNDS_PER_EXECUTION;
    }

    private boolean fits(FaultTrial trial) {
        return trial.sequence().equals(last().trial.sequence())
                && trial.requests() + context.checkRequests() <= requests.left();
    }

    private void prepareTrial(FaultTrial trial) {
        runs.add(new TrialRun(trial));
        assert runs.size() <= SweepContext.MAX_TRIALS_PER_EXECUTION : "an execution has too many trials";
        prepareFaults(pace == Pace.QUICK ? Math.max(0, trial.requests() - 1) : 0);
    }

    /** Prepares the last trial's faults, without the given number of its first requests. */
    @Initializer
    private void prepareFaults(int skipped) {
        FaultTrial trial = last().trial;
        isChecked = false;
        phase = new TrialPhase(context, baseline, new Script(trial.withRequests(trial.requests() - skipped),
                number -> requestOf(trial, skipped + number), earliestEndOf(trial)));
        last().faults = Optional.of(phase);
    }

    private @Nullable Action requestOf(FaultTrial trial, int number) {
        if (number == 0 && trial.isConcurrent()) {
            World world = context.world();
            world.preemptions().search(new RoundInterleaving(world, Profile.PREEMPTING, new Rng(context.seed())));
        }
        if (number < trial.requests()) {
            return requests.next(number);
        }
        // The requests that overtake a slow call begin with one of its own kind.
        return requests.next((number - 1) % Math.max(trial.requests(), SweepContext.SURVEY_REQUESTS));
    }

    private PhaseEnd earliestEndOf(FaultTrial trial) {
        if (trial.faults().isEmpty()) {
            return trial.isConcurrent() ? PhaseEnd.NO_NEW_CALLS : PhaseEnd.LIMIT;
        }
        return pace == Pace.QUICK ? PhaseEnd.SETTLED : PhaseEnd.QUIET;
    }

    private boolean needsCheck() {
        boolean hadFaults = !last().trial.faults().isEmpty() && last().status != TrialStatus.NOT_REACHED;
        return !isChecked && hadFaults && requests.left() > 0;
    }

    /** Prepares the requests that follow a fault, of which the given number have been sent. */
    private void prepareCheck(int sent) {
        isChecked = true;
        phase = checkPhase(sent, Math.max(0, context.checkRequests() - sent), PhaseEnd.QUIET);
    }

    /** Returns a phase with some of the requests that follow a fault. The first is like the request that was hit. */
    private TrialPhase checkPhase(int from, int count, PhaseEnd earliestEnd) {
        FaultTrial trial = last().trial;
        int first = Math.max(0, trial.requests() - 1) + from;
        FaultTrial check = FaultTrial.withoutFaults(trial.sequence(), Math.min(count, requests.left()));
        return new TrialPhase(
                context, baseline, new Script(check, number -> requests.next(first + number), earliestEnd));
    }

    /** Returns the start of the recovery phase, or null if the execution ends without one. */
    private @Nullable Action recoveryPhase(World world) {
        long nanos = phase.seen.endNanos - World.EPOCH_NANOS;
        int recoveryMillis = context.coordinator().target().recoveryMillis();
        if (!context.allowsRounds()) {
            return recoveryMillis > 0 ? new Intervention(nanos, new BeginRecovery(recoveryMillis)) : null;
        }
        rounds++;
        if (!looksFarAhead() || recoveryMillis == 0) {
            world.operator().continueAfterRecovery();
        }
        if (recoveryMillis > 0) {
            return new Intervention(nanos, new BeginRecovery(recoveryMillis));
        }
        // Without a recovery time, the phase is only a quiet period. Its length is rounded up, so that it is never 0.
        long quietMillis = 1 + TimeUnit.NANOSECONDS.toMillis(context.nanos(Span.CALM) - 1);
        return new Intervention(nanos, new BeginRecovery((int) quietMillis));
    }

    /** Returns true if the coming recovery phase is the long one that ends the execution. */
    private boolean looksFarAhead() {
        if (last().trial.faults().isEmpty()) {
            // Trials and random executions repeat such requests, and have the long phase.
            return false;
        }
        if (needsCheck()) {
            return false;
        }
        return wasCutShort() || !hasRoom() || !source.has(this::fits);
    }

    private boolean wasCutShort() {
        return phase.ended() == PhaseEnd.LIMIT || last().status == TrialStatus.UNDECIDED;
    }

    /** Returns the next round or a step that is due before it, or empty to end the execution. */
    private Optional<Routine> nextRound() {
        if (!context.world().phases().isBetweenRounds()) {
            return Optional.empty();
        }
        SimulatedTime time = context.world().time();
        long nowNanos = time.nowNanos();
        long latestNanos = Math.min(time.nextNanos(), nowNanos + SimulatedTime.STALL_NANOS);
        Action begin = time.between(nowNanos, latestNanos, new NextRound());
        if (begin == null) {
            return Optional.ofNullable(time.next()).map(step -> Routine.once(() -> step));
        }
        return prepareRound() ? Optional.of(Routine.of(Routine.once(() -> begin), round())) : Optional.empty();
    }

    /** Prepares the last trial's check, or else the next trial. Returns false if there is neither. */
    private boolean prepareRound() {
        if (needsCheck()) {
            prepareCheck(0);
            return true;
        }
        if (!context.coordinator().undecided().isEmpty() || wasCutShort()) {
            return false;
        }
        judged = runs.size();
        Optional<FaultTrial> next = hasRoom() ? source.take(this::fits) : Optional.empty();
        next.ifPresent(this::prepareTrial);
        return next.isPresent();
    }
}
