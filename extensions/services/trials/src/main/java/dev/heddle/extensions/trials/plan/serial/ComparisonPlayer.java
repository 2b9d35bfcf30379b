package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.plan.serial.ListTrial.ComparedScript;
import dev.heddle.extensions.trials.plan.serial.ListTrial.Confirmation;
import dev.heddle.extensions.trials.plan.serial.ListTrial.Probe;
import dev.heddle.extensions.trials.plan.serial.ListTrial.Recheck;
import dev.heddle.extensions.trials.plan.serial.ListTrial.Tracing;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.trial.Attempt;
import dev.heddle.harness.search.trial.Sharing;
import dev.heddle.harness.search.trial.Suspects;
import dev.heddle.harness.search.trial.TrialPlayer;
import dev.heddle.harness.search.trial.TrialQueue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The player of one batch of comparisons. If a cheap {@link DataReset} can be trusted, its trials share a start. */
final class ComparisonPlayer implements TrialPlayer<ListTrial> {
    /** The scripts after which no further trial begins in an execution, whose history must fit into memory. */
    private static final int MAX_SHARED_RUNS = 200;

    /** The groups of trials, in the order in which they run. */
    private enum Urgency {
        CONFIRMATION,
        /** These precede the other probes, as they would otherwise keep the trials from following those. */
        LONE_PROBE,
        PROBE,
        COMPARISON,
        RECHECK
    }

    private final ListBatch batch;
    private final ListContext context;
    private final ResetTrust trust;
    private final Ledger whenEnded;
    /** The signatures of the findings within executions that have been reported, or looked for in vain. */
    private final Set<String> traced = new HashSet<>();

    /** @param whenEnded the entries that show that the whole batch has run */
    ComparisonPlayer(ListBatch batch, Ledger whenEnded) {
        this.batch = batch;
        this.whenEnded = whenEnded;
        context = batch.context();
        trust = batch.trust();
    }

    @Override
    public Sharing sharingOf(ListTrial trial) {
        if (trial instanceof Probe probe) {
            return trust.canShare(probe.script()) ? shared(Urgency.PROBE) : alone(Urgency.LONE_PROBE);
        }
        if (trial instanceof ComparedScript compared) {
            boolean canShare = !isRestart(compared) && trust.canShare(compared.script());
            return canShare ? shared(Urgency.COMPARISON) : alone(Urgency.COMPARISON);
        }
        return alone(trial instanceof Recheck ? Urgency.RECHECK : Urgency.CONFIRMATION);
    }

    private static Sharing shared(Urgency urgency) {
        return new Sharing(Sharing.Position.ANYWHERE, urgency.ordinal(), false);
    }

    private static Sharing alone(Urgency urgency) {
        return new Sharing(Sharing.Position.ALONE, urgency.ordinal(), false);
    }

    private static boolean isRestart(ComparedScript trial) {
        return trial.script().perturbation() instanceof Perturbation.Restart;
    }

    @Override
    public void batchEnded(List<ListTrial> discoveries) {
        context.reporter().record(whenEnded);
    }

    @Override
    public Suspects<ListTrial> play(ListTrial first, TrialQueue<ListTrial> queue) {
        if (sharingOf(first).position() == Sharing.Position.ANYWHERE) {
            return new SharedStart(first, queue).play();
        }
        queue.complete(playAlone(first));
        return Suspects.none();
    }

    private Attempt<ListTrial> playAlone(ListTrial trial) {
        if (trial instanceof Confirmation confirmation) {
            return confirmation.trial().attempt(batch.confirmations().run(confirmation));
        }
        if (trial instanceof ComparedScript restart && isRestart(restart)) {
            return restart.attempt(batch.confirmations().runAsItIs(restart, restart.script()));
        }
        if (trial instanceof Recheck recheck) {
            playFromFreshStart(recheck.script());
            return Attempt.of(trial, TrialStatus.PASSED).recording(recheck.withheld());
        }
        if (trial instanceof Tracing tracing) {
            return trace(tracing);
        }
        Inquiry inquiry = inquiryInto(trial);
        for (Optional<Script> next = inquiry.nextScript(); next.isPresent(); next = inquiry.nextScript()) {
            if (!context.reporter().wantsMore()) {
                return unfinished(trial);
            }
            inquiry.accept(next.get(), playFromFreshStart(next.get()));
        }
        return inquiry.result();
    }

    private Attempt<ListTrial> trace(Tracing tracing) {
        for (Script suspect : tracing.suspects()) {
            if (traced.contains(tracing.finding().signature())) {
                break;
            }
            if (!context.reporter().wantsMore()) {
                return unfinished(tracing);
            }
            playFromFreshStart(suspect);
        }
        traced.add(tracing.finding().signature());
        return Attempt.of(tracing, TrialStatus.PASSED);
    }

    private Inquiry inquiryInto(ListTrial trial) {
        return trial instanceof Probe probe ? new Inquiry.OfProbe(probe, trust)
                : new Screening((ComparedScript) trial, batch);
    }

    private static Attempt<ListTrial> unfinished(ListTrial trial) {
        return Attempt.of(trial, TrialStatus.UNDECIDED).repeatableAs(trial);
    }

    /** Plays a script, and reports its violation, or else its questions and its recurring exceptions. */
    private Transcript playFromFreshStart(Script script) {
        Outcome outcome = context.play(script);
        Transcript transcript = context.transcript();
        boolean isClean = outcome instanceof Outcome.Passed && context.health().findingsOfSteps().isEmpty();
        // A violation or a question needs a schedule, and not every reference can be written as one.
        Script written = isClean ? script : Script.of(script.events());
        Outcome repeated = written.equals(script) ? outcome : context.play(written);
        if (repeated instanceof Outcome.Passed) {
            Stream.concat(context.health().findingsOfSteps().stream(), context.health().recurrences().stream())
                    .forEach(finding -> {
                        context.reporter().report(finding, TrialWords.of(written));
                        traced.add(finding.signature());
                    });
        } else {
            context.reporter().hold(repeated, TrialWords.of(written)).report();
        }
        context.reporter().keepEvidence();
        return transcript;
    }

    /** One execution, with the trials that it takes from the queue. */
    private final class SharedStart {
        private final TrialQueue<ListTrial> queue;
        private final List<Script> played = new ArrayList<>();
        /** The results of comparisons, which count only if the system stays healthy. */
        private final List<Attempt<ListTrial>> compared = new ArrayList<>();

        /** The findings within this execution, by their signatures. */
        private final Map<String, Tracing> arisen = new LinkedHashMap<>();
        private Optional<Running> running;
        /** The script that has begun, until its transcript is accepted. */
        private Optional<Script> playing = Optional.empty();

        private boolean isSpoiled;

        private record Running(ListTrial trial, Inquiry inquiry) {}

        SharedStart(ListTrial first, TrialQueue<ListTrial> queue) {
            this.queue = queue;
            running = Optional.of(new Running(first, inquiryInto(first)));
        }

        Suspects<ListTrial> play() {
            if (advance().isEmpty()) {
                // All these trials were probes whose scripts had run before.
                return Suspects.none();
            }
            Outcome outcome =
                    new SharedExecution(context, batch.planner().survey, trust.reset()).run(this::begin, this::accept);
            // If the system has been too busy to go on, the last transcript may still complete its trial.
            isSpoiled = true;
            if (playing.isEmpty()) {
                advance();
            }
            running.ifPresent(cutShort -> queue.complete(unfinished(cutShort.trial)));
            boolean isHealthy = outcome instanceof Outcome.Passed && !context.health().hasNewRecurrence();
            if (!isHealthy || playing.isPresent() || played.isEmpty()) {
                // The reset may be to blame, or the script that was running, or an earlier one.
                context.discardRemarks();
                trust.useFreshStarts();
            }
            context.reporter().keepEvidence();
            noteFindings(context.health().findingsOfSteps());
            if (isHealthy) {
                noteFindings(context.health().recurrences());
            }
            arisen.values().forEach(tracing -> queue.complete(unfinished(tracing)));
            return completeAllBut(isHealthy ? List.of() : suspectScripts(outcome));
        }

        /** Records new findings, for which any script so far may be to blame. This execution has no schedule. */
        private void noteFindings(List<Finding> findings) {
            for (Finding finding : findings) {
                arisen.computeIfAbsent(finding.signature(), first -> {
                    List<Script> suspects = new ArrayList<>(played);
                    playing.ifPresent(suspects::add);
                    Collections.reverse(suspects);
                    return new Tracing(finding, suspects);
                });
            }
        }

        /** Concludes the trials that need no further script, and returns the next script of the others. */
        private Optional<Script> advance() {
            while (running.isPresent()) {
                Inquiry inquiry = running.get().inquiry;
                Optional<Script> next = inquiry.nextScript();
                if (next.isPresent()) {
                    return next;
                }
                if (inquiry instanceof Screening screening) {
                    compared.add(screening.result());
                    isSpoiled |= screening.hasSpoiledSystem();
                } else {
                    queue.complete(inquiry.result());
                }
                running = takeNext();
            }
            return Optional.empty();
        }

        private Optional<Running> takeNext() {
            if (isSpoiled || played.size() >= MAX_SHARED_RUNS) {
                return Optional.empty();
            }
            Optional<ListTrial> next = queue.peek(any -> true);
            next.ifPresent(queue::remove);
            return next.map(trial -> new Running(trial, inquiryInto(trial)));
        }

        private Optional<Script> begin() {
            if (playing.isPresent() || !context.reporter().wantsMore()) {
                return Optional.empty();
            }
            playing = advance();
            return playing;
        }

        private void accept(Transcript transcript) {
            Script script = playing.orElseThrow();
            if (batch.planner().survey.isContradictedBy(script, transcript)) {
                // New values do not renew all that trials share, and restored rows may have expired. Start afresh.
                return;
            }
            playing = Optional.empty();
            played.add(script);
            noteFindings(context.health().findingsOfSteps());
            isSpoiled |= transcript.progress() == Transcript.Progress.NO_EFFECT;
            running.orElseThrow().inquiry.accept(script, transcript);
        }

        /** Returns the scripts that may have harmed the system. Any may have if it has failed its final checks. */
        private List<Script> suspectScripts(Outcome outcome) {
            boolean brokeAtEnd = !(outcome instanceof Outcome.Passed) && playing.isEmpty();
            return played.stream()
                    .filter(script -> brokeAtEnd || script.perturbation() instanceof Perturbation.FailedCall).toList();
        }

        /** Completes the comparisons, but lets the passes of some scripts wait until these have been checked alone. */
        private Suspects<ListTrial> completeAllBut(List<Script> suspects) {
            Map<Script, Ledger> withheld = new LinkedHashMap<>();
            suspects.forEach(script -> withheld.put(script, Ledger.EMPTY));
            for (Attempt<ListTrial> attempt : compared) {
                Script script = ((ComparedScript) attempt.trial()).script();
                if (attempt.status() == TrialStatus.PASSED && withheld.containsKey(script)) {
                    withheld.merge(script, attempt.results().entries(), Ledger::plus);
                } else {
                    queue.complete(attempt);
                }
            }
            List<Attempt<ListTrial>> rechecks = new ArrayList<>();
            withheld.forEach((script, entries) -> rechecks.add(unfinished(new Recheck(script, entries))));
            return new Suspects<>(rechecks, Optional.empty());
        }
    }
}
