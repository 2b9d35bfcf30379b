package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.compare.Comparison;
import dev.heddle.extensions.trials.plan.serial.ListTrial.ComparedScript;
import dev.heddle.extensions.trials.plan.serial.ListTrial.Confirmation;
import dev.heddle.extensions.trials.plan.serial.ListTrial.Suspicion;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Perturbation.InOrder;
import dev.heddle.extensions.trials.script.Perturbation.Slot;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.check.Health;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.trial.Attempt;
import java.util.List;
import java.util.Optional;

/**
 * The first run of a compared script, with its references. It is cheap, and only a filter: whatever it suspects, a
 * {@link Confirmation} must show too.
 */
final class Screening implements Inquiry {
    private final ComparedScript trial;
    private final ListBatch batch;
    private final ResetTrust trust;
    private final PendingComparison own;

    /** The attempt, once the comparison is decided. Its suspicion may still shrink. */
    private Optional<Attempt<ListTrial>> judged = Optional.empty();

    private Optional<Suspicion> suspicion = Optional.empty();
    private Optional<ScriptShrinking> shrinking = Optional.empty();

    Screening(ComparedScript trial, ListBatch batch) {
        this.trial = trial;
        this.batch = batch;
        trust = batch.trust();
        own = pending(trial.script());
    }

    private PendingComparison pending(Script script) {
        Comparison.Known known = new Comparison.Known(batch.context().list(), batch.planner().survey.givenMasks());
        return new PendingComparison(script, known, trust.references);
    }

    @Override
    public Optional<Script> nextScript() {
        if (earlyReference().isPresent()) {
            return earlyReference();
        }
        if (judged.isEmpty()) {
            Optional<Script> next = showsOutage() ? Optional.empty() : own.nextScript();
            if (next.isPresent()) {
                return next;
            }
            judged = Optional.of(judge(own.transcript().orElseThrow()));
        }
        return shrinking.flatMap(ScriptShrinking::nextScript);
    }

    /** Returns the run without the fault, if it must precede the trial: a worker that dies would be missing in both. */
    private Optional<Script> earlyReference() {
        if (!trial.hasFault() || own.transcript().isPresent() || !trust.canShare(trial.script())) {
            return Optional.empty();
        }
        Slot request = Slot.of(trial.script().perturbation().sends().get(0));
        return Optional.of(trial.script().with(new InOrder(List.of(request))))
                .filter(reference -> !trust.references.containsKey(reference));
    }

    @Override
    public void accept(Script script, Transcript transcript) {
        if (earlyReference().isPresent()) {
            trust.references.put(script, transcript);
            return;
        }
        shrinking.ifPresentOrElse(search -> search.accept(script, transcript), () -> own.accept(script, transcript));
    }

    @Override
    public Attempt<ListTrial> result() {
        if (suspicion.isEmpty()) {
            return judged.orElseThrow();
        }
        Suspicion found = suspicion.get();
        Script shortest = shrinking.map(ScriptShrinking::shortest).orElse(found.shortest());
        return judged.orElseThrow().repeatableAs(new Confirmation(trial, Optional.of(found.with(shortest))));
    }

    /** Returns true if the trial may have left the running system in a state that spoils later ones. */
    boolean hasSpoiledSystem() {
        return showsOutage() || trust.isInDoubt() || (suspicion.isPresent() && trust.reset() == DataReset.NEW_VALUES);
    }

    /** Returns true if the service has not come back after the trial's fault. */
    private boolean showsOutage() {
        return trial.hasFault()
                && own.transcript().filter(run -> run.isComplete() && run.last().hasBrokenRead()).isPresent();
    }

    private Attempt<ListTrial> judge(Transcript transcript) {
        if (showsOutage()) {
            return suspect(serverError("outage", Finding.Weight.FAILURE), List.of(), true);
        }
        if (transcript.isComplete()) {
            return judge(own.comparison().orElseThrow(), transcript);
        }
        // A call may happen only after a start, as the opening of a connection does. An overlap has other points.
        Attempt<ListTrial> missed = trial.attempt(Confirmations.statusOf(transcript.progress()));
        return trial.hasFault() && trust.canShare(trial.script()) ? withConfirmation(missed) : missed;
    }

    private Attempt<ListTrial> judge(Comparison comparison, Transcript transcript) {
        Health health = batch.context().health();
        Optional<Finding> difference = comparison.finding().filter(health::isEnabled);
        if (difference.isPresent()) {
            return suspect(difference.get(), comparison.differingReads(), true);
        }
        if (comparison.obstacle().isPresent() || (trust.canShare(trial.script()) && hasSuspectMask(comparison))) {
            trust.doubt(comparison.masks().names());
            return withConfirmation(trial.attempt(TrialStatus.UNDECIDED));
        }
        batch.context().recordLeniencies(comparison);
        Optional<Finding> error = serverErrorIn(transcript, comparison).filter(health::isEnabled);
        if (error.isPresent()) {
            return suspect(error.get(), List.of(), false);
        }
        // Requests that fail even one after another do so after any start.
        return trial.attempt(comparison.isVacuous() ? TrialStatus.NOT_REACHED : TrialStatus.PASSED);
    }

    private Attempt<ListTrial> withConfirmation(Attempt<ListTrial> attempt) {
        return attempt.repeatableAs(new Confirmation(trial, Optional.empty()));
    }

    /** Returns true if a field may vary only because the reset has left some state behind. */
    private boolean hasSuspectMask(Comparison comparison) {
        return !trust.verifiedMasks.containsAll(comparison.masks().names()) || masksOwnReply(comparison);
    }

    /** Returns true if a read differs each time. It may count its own calls, which no reset undoes. */
    private boolean masksOwnReply(Comparison comparison) {
        return trial.script().perturbation() instanceof Perturbation.Repetition repetition && comparison.masks()
                .fields().stream().anyMatch(path -> path.source().name().equals(repetition.send().name()));
    }

    private Optional<Finding> serverErrorIn(Transcript transcript, Comparison comparison) {
        if (trial.hasFault()) {
            return Optional.empty();
        }
        // A pair may run in a state that one of its requests was never meant for.
        boolean isOverlap = trial.script().perturbation() instanceof Perturbation.Overlap;
        List<String> errors = transcript.compared().stream().filter(exchange -> exchange.status() > 0)
                .filter(exchange -> exchange.fate() == Exchange.Fate.FAILED)
                .filter(exchange -> !isOverlap || !comparison.failsOnItsOwn(exchange.send()))
                .map(failed -> failed.status() + " for " + batch.context().request(failed.send()).kind()).distinct()
                .sorted().toList();
        return errors.isEmpty() ? Optional.empty()
                : Optional.of(serverError(String.join(", ", errors), Finding.Weight.QUESTION));
    }

    private static Finding serverError(String kind, Finding.Weight weight) {
        return new Finding(new Violation(SelfCheck.NO_SERVER_ERROR.id(), List.of(), kind, ""), weight, "");
    }

    /** @param reads the reads that must stay possible in a shorter script */
    private Attempt<ListTrial> suspect(Finding finding, List<String> reads, boolean isAboutOutcome) {
        RequestList list = batch.context().list();
        boolean isNew = batch.confirmations().announce(trial, finding);
        // Each fault gets a confirmation. Only one that may need a schedule is worth a run of a shorter script first.
        Script sliced = trial.hasFault() && !isNew
                ? trial.script()
                : batch.planner().footprints.slice(trial.script(), list, reads);
        suspicion = Optional.of(new Suspicion(finding, sliced, isAboutOutcome));
        boolean restoresRows = trust.reset() == DataReset.ROWS && trial.script().stateless();
        if (isNew && isAboutOutcome && restoresRows && !hasSpoiledSystem()) {
            shrinking = Optional.of(new ScriptShrinking(suspicion.get(), trial.script(), list, this::pending));
        }
        return trial.attempt(TrialStatus.FAILED);
    }
}
