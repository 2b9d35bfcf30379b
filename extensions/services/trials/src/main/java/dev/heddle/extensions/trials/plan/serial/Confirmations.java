package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.compare.Comparison;
import dev.heddle.extensions.trials.plan.serial.ListTrial.ComparedScript;
import dev.heddle.extensions.trials.plan.serial.ListTrial.Confirmation;
import dev.heddle.extensions.trials.plan.serial.ListTrial.Suspicion;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.routine.TrialDurations;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.TrialStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The runs from a fresh start in one batch of comparisons. Each kind of suspected finding needs only one, unless it
 * follows a fault: what looks alike at first may be late after one fault, lost once after another, and the end of a
 * worker after a third. So only a failure stands for other faults.
 */
final class Confirmations {
    /** The time for which a confirmed difference may heal. It outlasts the longest cache, and a read after that. */
    private static final int HEALING_SECONDS = (int) TrialDurations.LONGEST_DELAY.plusSeconds(40).toSeconds();

    private final ListContext context;
    private final ResetTrust trust;
    /** The results of the confirmations that stand for their kinds. Other batches may add to it. */
    private final Map<String, TrialStatus> byKind;
    /** The results of the others, by their exact differences. */
    private final Map<String, TrialStatus> byDifference = new HashMap<>();

    private final Set<String> announcedKinds = new HashSet<>();

    Confirmations(ListContext context, ResetTrust trust, Map<String, TrialStatus> byKind) {
        this.context = context;
        this.trust = trust;
        this.byKind = byKind;
    }

    /** Records a suspected failure. Returns true if none of its kind has been suspected or confirmed before. */
    boolean announce(ComparedScript trial, Finding suspected) {
        boolean isFirst = announcedKinds.add(kindOf(suspected));
        return isFirst && knownResult(trial, suspected).isEmpty();
    }

    /** Runs a confirmation unless its result is known, and reports what it shows. */
    TrialStatus run(Confirmation confirmation) {
        ComparedScript trial = confirmation.trial();
        if (confirmation.suspicion().isEmpty()) {
            FreshRun run = play(withHealing(trial.script(), HEALING_SECONDS), true);
            trust.verify(run.comparison.map(comparison -> comparison.masks().names()).orElse(List.of()));
            return run.report(trial);
        }
        Suspicion suspicion = confirmation.suspicion().get();
        return knownResult(trial, suspicion.finding()).orElseGet(() -> confirm(trial, suspicion));
    }

    /** Runs a script for a trial from a fresh start, and reports what it shows. */
    TrialStatus runAsItIs(ComparedScript trial, Script script) {
        return play(script, true).report(trial);
    }

    private TrialStatus confirm(ComparedScript trial, Suspicion suspicion) {
        Finding suspected = suspicion.finding();
        int seconds = suspicion.isAboutOutcome() ? HEALING_SECONDS : 0;
        Supplier<FreshRun> whole = () -> play(withHealing(trial.script(), seconds), suspicion.isAboutOutcome());
        FreshRun run = play(withHealing(suspicion.shortest(), seconds), suspicion.isAboutOutcome());
        if (!suspicion.shortest().equals(trial.script()) && run.findingsLike(suspected).findAny().isEmpty()) {
            run = whole.get();
        }
        TrialStatus status = run.report(trial);
        if (trial.hasFault() && status == TrialStatus.WARNED && readsOf(run.script) < readsOf(trial.script())) {
            // Only these reads may show that the effect is lost.
            FreshRun withAllReads = whole.get();
            status = withAllReads.hasFailure() ? withAllReads.report(trial) : status;
        }
        if (run.findingsLike(suspected).anyMatch(finding -> standsForKind(finding, trial))) {
            byKind.putIfAbsent(kindOf(suspected), status);
            return status;
        }
        byDifference.put(differenceOf(trial, suspected), status);
        if (status == TrialStatus.PASSED) {
            trust.refuted();
        }
        return status;
    }

    /** Returns the number of reads that can be sent after a script. */
    private long readsOf(Script script) {
        List<String> sent = script.sends().stream().map(ListedSend::name).toList();
        return context.list().requests().stream()
                .filter(request -> request.isRead() && sent.containsAll(request.links().needs())).count();
    }

    /** A finding that is accepted with its exact difference says nothing about the others of its kind. */
    private boolean standsForKind(Finding finding, ComparedScript trial) {
        if (!finding.isWarning()) {
            return !context.reporter().accepts(finding);
        }
        return !trial.hasFault() && finding.asAccepted(context.reporter()::accepts).equals(finding);
    }

    private static Script withHealing(Script script, int seconds) {
        return script.with(script.waits().withHealing(seconds));
    }

    private Optional<TrialStatus> knownResult(ComparedScript trial, Finding suspected) {
        return Optional.ofNullable(byKind.get(kindOf(suspected)))
                .or(() -> Optional.ofNullable(byDifference.get(differenceOf(trial, suspected))));
    }

    /** A failure needs only one example, but each question needs its accepting line. */
    static String kindOf(Finding finding) {
        return finding.weight() + " " + (finding.isWarning() ? finding.signature() : finding.violation().signature());
    }

    /** Returns the key of the findings with just this difference. A fault, or a finding without one, has its own. */
    private static String differenceOf(ComparedScript trial, Finding finding) {
        return trial.hasFault() || finding.difference().isEmpty()
                ? trial.script().events().toString()
                : finding.exactly().signature();
    }

    private FreshRun play(Script script, boolean comparesOutcome) {
        return new FreshRun(script, context.play(script), comparesOutcome);
    }

    /** The last execution, which has played a script from a fresh start. */
    private final class FreshRun {
        private final Script script;
        private final Outcome outcome;
        private final List<Finding> findings = new ArrayList<>();
        private final Optional<Comparison> comparison;

        /** @param comparesOutcome false to judge only server errors and recurring exceptions */
        FreshRun(Script script, Outcome outcome, boolean comparesOutcome) {
            this.script = script;
            this.outcome = outcome;
            boolean hasPassed = outcome instanceof Outcome.Passed;
            if (hasPassed) {
                findings.addAll(comparesOutcome ? context.trials().checker().findings() : context.health().findings());
            }
            comparison = hasPassed && comparesOutcome ? context.judge().comparison() : Optional.empty();
        }

        /** Returns the failures of the same check as a suspected finding and, for a question, those of its topic. */
        Stream<Finding> findingsLike(Finding suspected) {
            return findings.stream()
                    .filter(finding -> finding.violation().invariant().equals(suspected.violation().invariant()))
                    .filter(finding -> !finding.isWarning()
                            || (suspected.isWarning() && finding.topic().equals(suspected.topic())));
        }

        boolean hasFailure() {
            return !(outcome instanceof Outcome.Passed) || !findings.stream().allMatch(Finding::isWarning);
        }

        TrialStatus report(ComparedScript trial) {
            if (!(outcome instanceof Outcome.Passed)) {
                return context.trials().conclude(outcome, TrialWords.of(script));
            }
            findings.stream().map(finding -> finding.asAccepted(context.reporter()::accepts))
                    .forEach(finding -> context.reporter().report(finding, TrialWords.of(script)));
            context.reporter().keepEvidence();
            comparison.ifPresent(context::recordLeniencies);
            // Only an overlap or a restart can be excused from being compared, and not a single call.
            Claim subject = trial.claim().filter(any -> !trial.hasFault()).orElse(new Claim.SerialRuns());
            comparison.flatMap(Comparison::obstacle).ifPresent(reason -> context.cannotCompare(subject, reason));
            return status();
        }

        private TrialStatus status() {
            if (findings.stream()
                    .anyMatch(finding -> !finding.isWarning() && finding.violation().defect().isPresent())) {
                return TrialStatus.UNDECIDED;
            }
            if (hasFailure()) {
                return TrialStatus.FAILED;
            }
            if (comparison.flatMap(Comparison::obstacle).isPresent()) {
                return TrialStatus.UNDECIDED;
            }
            TrialStatus status = statusOf(context.transcript().progress());
            if (status == TrialStatus.PASSED && !findings.isEmpty()) {
                return TrialStatus.WARNED;
            }
            return comparison.filter(Comparison::isVacuous).isPresent() ? TrialStatus.NOT_REACHED : status;
        }
    }

    static TrialStatus statusOf(Transcript.Progress progress) {
        return switch (progress) {
            case COMPLETE -> TrialStatus.PASSED;
            case MISSED -> TrialStatus.NOT_REACHED;
            case NO_EFFECT -> TrialStatus.NO_EFFECT;
            case CUT_SHORT -> TrialStatus.UNDECIDED;
        };
    }
}
