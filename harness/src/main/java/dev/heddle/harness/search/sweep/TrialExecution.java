package dev.heddle.harness.search.sweep;

import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.inject.phase.NextRound;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.ExecutionEnd;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.search.strategy.Round;
import dev.heddle.harness.search.sweep.Matrix.CellStatus;
import dev.heddle.harness.search.sweep.SweepContext.Span;
import dev.heddle.harness.support.random.NodeRandom;
import dev.heddle.harness.world.SearchPosition;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.SimulatedTime;
import dev.heddle.harness.world.error.HookError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * An execution that starts the system once, and runs as many trials as it can. A trial has two rounds: one with its
 * faults, and one with further requests that show whether the system still works. The properties are decided after
 * each, because a later request could hide a stall.
 */
final class TrialExecution implements Strategy {
    /** The share of a round that a trial's faults get if there cannot be a second round. */
    private static final double FAULT_SHARE = 0.75;

    /** The trials so far. Only the last can be unfinished. */
    final List<Attempt> attempts = new ArrayList<>();

    private final SweepContext context;
    private final Baseline baseline;
    private final Function<Predicate<FaultTrial>, Optional<FaultTrial>> moreTrials;
    private final TrialRequests requests;
    private Attempt attempt;
    private TrialPhase phase;

    /** One run of a trial. */
    static final class Attempt {
        final FaultTrial trial;
        TrialPhase faults;
        /** Null until the first phase is over. */
        CellStatus status;

        private Attempt(FaultTrial trial) {
            this.trial = trial;
        }

        Matrix.Cell cell() {
            return new Matrix.Cell(trial.id(), status, faults == null ? "" : faults.events());
        }
    }

    /** @param moreTrials removes and returns the next waiting trial that meets a condition */
    TrialExecution(SweepContext context, Baseline baseline, FaultTrial first,
            Function<Predicate<FaultTrial>, Optional<FaultTrial>> moreTrials) {
        this.context = context;
        this.baseline = baseline;
        this.moreTrials = moreTrials;
        requests = new TrialRequests(context, first.sequence());
        add(first);
    }

    private void add(FaultTrial trial) {
        attempt = new Attempt(trial);
        attempts.add(attempt);
    }

    Attempt last() {
        return attempt;
    }

    /** Returns a one-line description of the last trial. */
    String words() {
        return attempt.trial.words(attempt.faults == null ? 0 : attempt.faults.injected)
                + (attempts.size() > 1 ? ", after other trials" : "");
    }

    /** Runs the execution. All executions of a sweep have the same seed, and so begin alike. */
    Outcome run() {
        Coordinator coordinator = context.coordinator();
        long seed = NodeRandom.seedOfExecution(context.seed(), 0);
        SearchPosition position = attempt.trial.faults().isEmpty() ? SearchPosition.FIRST : SearchPosition.OTHER;
        try {
            Outcome outcome = coordinator.run(seed, this, StepListener.NONE, position);
            if (outcome instanceof Outcome.Passed) {
                attempt.status = attempt.status == null ? attempt.faults.status() : attempt.status;
                boolean cutOff = coordinator.end() == ExecutionEnd.DELIVERY_LIMIT || !coordinator.undecided().isEmpty();
                attempt.status = cutOff && attempt.status == CellStatus.PASSED ? CellStatus.UNDECIDED : attempt.status;
            } else {
                attempt.status = CellStatus.FAILED;
            }
            return outcome;
        } catch (HookError error) {
            attempt.status = CellStatus.FAILED;
            return new Outcome.Faulty(error);
        } finally {
            context.world().port().calls().stopListening();
        }
    }

    @Override
    public Action choose(World world) {
        if (phase == null) {
            beginFaults();
        }
        if (world.phases().isBetweenRounds()) {
            return nextRound(world.time());
        } else if (!phase.hasBegun()) {
            Optional<Node> unstarted = world.nodes().stream().filter(node -> node.incarnation() == 0).findFirst();
            if (unstarted.isPresent() || !world.phases().isReady()) {
                return unstarted.<Action>map(node -> new Boot(node.name())).orElseGet(() -> Round.warmUp(world));
            }
            phase.begin(world.nowNanos(), context.partOfRound(context.allowsRounds() ? 1 : FAULT_SHARE));
        }
        Action action = phase.choose();
        return action != null ? action : endPhase(world);
    }

    private void beginFaults() {
        // The requests that overtake a slow call begin with one of its own kind.
        int leading = attempt.trial.requests();
        phase = new TrialPhase(context, baseline, attempt.trial,
                number -> requests.next(
                        number < leading ? number : (number - 1) % Math.max(leading, SweepContext.SURVEY_REQUESTS)));
        attempt.faults = phase;
    }

    /** Begins the requests that follow a fault, if there are any. The first is like the request that was hit. */
    private boolean beginCheck() {
        int count = Math.min(context.checkRequests(), requests.left());
        if (phase != attempt.faults || count == 0 || attempt.trial.faults().isEmpty()
                || attempt.status == CellStatus.NOT_REACHED) {
            return false;
        }
        int first = Math.max(0, attempt.trial.requests() - 1);
        phase = new TrialPhase(context, baseline, FaultTrial.withoutFaults(attempt.trial.sequence(), count),
                number -> requests.next(first + number));
        return true;
    }

    private Action endPhase(World world) {
        long nanos = phase.seen.endNanos;
        if (phase == attempt.faults) {
            attempt.status = phase.status();
        }
        int recoveryMillis = context.coordinator().target().recoveryMillis();
        if (context.allowsRounds()) {
            world.operator().continueAfterRecovery();
            long quietMillis = 1 + TimeUnit.NANOSECONDS.toMillis(context.nanos(Span.CALM) - 1);
            return new Intervention(nanos - World.EPOCH_NANOS,
                    new BeginRecovery(recoveryMillis > 0 ? recoveryMillis : (int) quietMillis));
        } else if (beginCheck()) {
            phase.begin(nanos, context.partOfRound(1));
            return choose(world);
        }
        return recoveryMillis > 0 ? new Intervention(nanos - World.EPOCH_NANOS, new BeginRecovery(recoveryMillis))
                : null;
    }

    private Action nextRound(SimulatedTime time) {
        long nowNanos = time.nowNanos();
        Action begin = time.between(nowNanos,
                Math.min(time.nextNanos(), nowNanos + SimulatedTime.STALL_NANOS), new NextRound());
        return begin == null ? time.next() : beginCheck() || beginNextTrial() ? begin : null;
    }

    private boolean beginNextTrial() {
        if (!phase.endedQuietly() || attempts.size() == SweepContext.TRIALS_PER_START
                || attempt.status != CellStatus.PASSED || !context.coordinator().undecided().isEmpty()) {
            return false;
        }
        Optional<FaultTrial> next =
                moreTrials.apply(trial -> !trial.needsFreshStart() && trial.sequence().equals(attempt.trial.sequence())
                        && trial.requests() + context.checkRequests() <= requests.left());
        next.ifPresent(trial -> {
            add(trial);
            beginFaults();
        });
        return next.isPresent();
    }
}
