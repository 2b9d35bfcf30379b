package dev.heddle.harness.search.serial;

import dev.heddle.harness.inject.script.Perturbation;
import dev.heddle.harness.inject.script.Perturbation.InOrder;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.invariant.outcome.Masks;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.compare.Comparison;
import dev.heddle.harness.run.script.Exchange;
import dev.heddle.harness.run.script.Transcript;
import dev.heddle.harness.search.sweep.Matrix.CellStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The runner of one batch's scripts. It plays as many as it can in one execution, with a cheap {@link DataReset}
 * between them. That is only a filter: every alarm is confirmed from a fresh start, just as a replay would judge it.
 *
 * <p>Scripts are queued with the code that receives their transcripts, because an execution cannot wait for its caller.
 */
final class TrialRunner {
    /** The time for which a confirmed difference may heal. It outlasts a cache of ten minutes. */
    private static final int HEALING_SECONDS = 640;

    /** The number of alarms that a fresh start may refute before the reset is no longer trusted. */
    private static final int MAX_FALSE_ALARMS = 3;

    /** The most scripts in one execution, whose history must fit into memory. */
    private static final int MAX_SHARED_RUNS = 200;

    private final ListContext context;
    private final long batch;
    private final ListPlan plan;
    private final SharedListPlan otherBatches;
    private final Deque<Order> shared = new ArrayDeque<>();

    /** The work that needs executions of its own. */
    private final Deque<Runnable> alone = new ArrayDeque<>();

    private final Map<Script, Transcript> references = new HashMap<>();

    /** The results of the alarms that have been confirmed, by their kinds or, if accepted, their exact signatures. */
    private final Map<String, CellStatus> confirmed = new HashMap<>();

    /** The kinds of alarm whose scripts have been reduced. */
    private final Set<String> reduced = new HashSet<>();
    /** The masks that a fresh start has learned too, or that are about to be tried there. */
    private final Set<String> verifiedMasks = new HashSet<>();

    /** The remarks about trials. They outlive those of a shared execution that cannot be trusted. */
    private final List<Remark> remarks = new ArrayList<>();

    private DataReset reset;
    private int falseAlarms;

    /** True if an alarm may have left the running system in a state that spoils later trials. */
    private boolean needsRestart;

    private record Order(Script script, Consumer<Transcript> receiver) {}

    TrialRunner(ListContext context, long batch, ListPlan plan, SharedListPlan otherBatches) {
        this.otherBatches = otherBatches;
        this.context = context;
        this.batch = batch;
        this.plan = plan;
        reset = plan.survey.reset();
        verifiedMasks.addAll(plan.survey.masks().names());
    }

    /** Runs a serial script, unless it has run before. */
    void runReference(Script script, Consumer<Transcript> receiver) {
        if (undoesRows(script)) {
            // That could break a service with state in memory, and so must wait for the world of a confirmation.
            references.put(script, Transcript.UNFINISHED);
        }
        if (references.containsKey(script)) {
            receiver.accept(references.get(script));
            return;
        }
        shared.addFirst(new Order(script, transcript -> {
            references.put(script, transcript);
            receiver.accept(transcript);
        }));
    }

    private static boolean undoesRows(Script script) {
        return script.perturbation() instanceof InOrder order
                && order.numbering() == InOrder.Numbering.COUNTERS_ADVANCED;
    }

    /**
     * Runs a trial, and judges it.
     *
     * @param subject the obligation that the trial serves, or an empty string
     */
    void judge(Script trial, String subject, Consumer<CellStatus> result) {
        Consumer<CellStatus> concluding = status -> {
            if (status.isDecided() && !subject.isEmpty()) {
                remarks.add(new Remark(Remark.Topic.COMPARED, subject));
            }
            result.accept(status);
        };
        PendingTrial own = new PendingTrial(trial, subject, concluding);
        if (trial.perturbation() instanceof Perturbation.Restart) {
            alone.add(() -> concluding.accept(own.runAlone(trial)));
        } else {
            shared.add(new Order(trial, own::ran));
        }
    }

    /** The checks that a run from a fresh start is judged by. */
    private enum Scope {
        ALL,

        /** Only server errors and recurring exceptions, because the outcome has been compared already. */
        HEALTH
    }

    /** One trial on its way to a result. */
    private final class PendingTrial {
        private final Script trial;
        private final String subject;
        private final Consumer<CellStatus> result;

        /** The findings of the last run from a fresh start. */
        private List<Finding> findings = List.of();
        private Scope scope = Scope.ALL;

        PendingTrial(Script trial, String subject, Consumer<CellStatus> result) {
            this.trial = trial;
            this.subject = subject;
            this.result = result;
        }

        void ran(Transcript transcript) {
            boolean hasFault = trial.perturbation() instanceof Perturbation.FailedCall;
            if (transcript.isComplete() && hasFault && transcript.last().hasBrokenRead()) {
                needsRestart = true;
                Violation outage = new Violation(SelfCheck.NO_SERVER_ERROR.id(), List.of(), "outage", "");
                raise(new Finding(outage, Finding.Weight.FAILURE, ""), List.of());
            } else if (transcript.isComplete()) {
                compare(trial, transcript, comparison -> conclude(comparison, transcript));
            } else if (canShare(trial) && hasFault) {
                // The call may happen only after a start, as the opening of a connection does.
                repeatAlone();
            } else {
                result.accept(statusOf(transcript.progress()));
            }
        }

        private void repeatAlone() {
            alone.add(() -> result.accept(runAlone(trial.with(trial.waits().withHealing(HEALING_SECONDS)))));
        }

        private void conclude(Comparison comparison, Transcript transcript) {
            noteMasks(comparison);
            Optional<Finding> alarm = comparison.finding().filter(context.checks()::isEnabled);
            Optional<Finding> error = serverError(transcript, comparison).filter(context.checks()::isEnabled);
            if (alarm.isPresent()) {
                raise(alarm.get(), comparison.differingReads());
            } else if (comparison.obstacle().isPresent() || canShare(trial) && hasSuspectMask(comparison)) {
                verifiedMasks.addAll(comparison.masks().names());
                repeatAlone();
            } else if (error.isPresent()) {
                scope = Scope.HEALTH;
                raise(error.get(), List.of());
            } else {
                result.accept(comparison.isVacuous() ? CellStatus.NOT_REACHED : CellStatus.PASSED);
            }
        }

        /** Returns true if a field may vary only because the reset has left some state behind. */
        private boolean hasSuspectMask(Comparison comparison) {
            return !verifiedMasks.containsAll(comparison.masks().names()) || masksOwnReply(comparison);
        }

        /** Returns true if a read differs each time. It may count its own calls, which no reset undoes. */
        private boolean masksOwnReply(Comparison comparison) {
            return trial.perturbation() instanceof Perturbation.Repetition repetition && comparison.masks().fields()
                    .stream().anyMatch(path -> path.source().name().equals(repetition.send().name()));
        }

        private Optional<Finding> serverError(Transcript transcript, Comparison comparison) {
            if (trial.perturbation() instanceof Perturbation.FailedCall) {
                return Optional.empty();
            }
            // A pair may run in a state that one of its requests was never meant for.
            boolean isOverlap = trial.perturbation() instanceof Perturbation.Overlap;
            return transcript.compared().stream().filter(exchange -> exchange.status() > 0)
                    .filter(exchange -> exchange.fate() == Exchange.Fate.FAILED)
                    .filter(exchange -> !isOverlap || !comparison.failsOnItsOwn(exchange.send())).findFirst()
                    .map(failed -> new Finding(new Violation(SelfCheck.NO_SERVER_ERROR.id(), List.of(),
                            context.request(failed.send()).kind(), ""), Finding.Weight.WARNING, ""));
        }

        private void raise(Finding alarm, List<String> reads) {
            needsRestart |= reset == DataReset.NEW_VALUES;
            Script sliced = plan.footprints.slice(trial, context.list(), reads);
            Consumer<Script> confirming = shortest -> alone
                    .add(() -> result.accept(resultOf(alarm).orElseGet(() -> confirm(alarm, shortest))));
            boolean isNew = resultOf(alarm).isEmpty() && !reduced.contains(kindOf(alarm));
            reduced.add(kindOf(alarm));
            if (trial.stateless() && scope == Scope.ALL && isNew && !needsRestart) {
                reduce(alarm, trial, Stream.of(sliced).filter(other -> !other.equals(trial)).toList(), confirming);
            } else {
                confirming.accept(sliced);
            }
        }

        private CellStatus confirm(Finding alarm, Script shortest) {
            Script.Waits waits = trial.waits().withHealing(scope == Scope.ALL ? HEALING_SECONDS : 0);
            boolean suffices = !shortest.equals(trial) && shows(shortest.with(waits), alarm);
            CellStatus status = suffices ? report(shortest.with(waits)) : runAlone(trial.with(waits));
            // A warning must not stand for other trials whose alarms may turn out to be failures.
            boolean standsForKind = findings.stream()
                    .anyMatch(finding -> isAsGrave(finding, alarm) && !context.listener().accepts(finding));
            confirmed.put(standsForKind ? kindOf(alarm) : exactly(alarm), status);
            if (standsForKind) {
                otherBatches.confirm(kindOf(alarm), status);
            } else if (status == CellStatus.PASSED) {
                distrust();
            }
            return status;
        }

        /** Returns the key of the alarms with just this difference. An alarm without one is specific to its trial. */
        private String exactly(Finding alarm) {
            return alarm.difference().isEmpty() ? trial.events().toString() : alarm.signature();
        }

        private Optional<CellStatus> resultOf(Finding alarm) {
            return Stream.of(kindOf(alarm), exactly(alarm)).map(confirmed::get).filter(Objects::nonNull).findFirst()
                    .or(() -> otherBatches.resultOf(kindOf(alarm)));
        }

        /** Returns true if a script confirms an alarm, from a fresh start. */
        private boolean shows(Script script, Finding alarm) {
            findings = context.play(script) instanceof Outcome.Passed ? lastFindings() : List.of();
            return findings.stream().anyMatch(finding -> isAsGrave(finding, alarm));
        }

        /** Runs a script from a fresh start, and reports what it shows. */
        CellStatus runAlone(Script script) {
            findings = List.of();
            Outcome outcome = context.play(script);
            if (!context.concludeExecution(batch, outcome, TrialWords.of(script))) {
                return CellStatus.ofFailure(outcome);
            }
            findings = lastFindings();
            return report(script);
        }

        private List<Finding> lastFindings() {
            return scope == Scope.ALL ? context.checks().findings() : context.checks().healthFindings();
        }

        private CellStatus report(Script script) {
            findings.forEach(finding -> context.listener().found(batch, finding, TrialWords.of(script)));
            Optional<Comparison> comparison = scope == Scope.ALL ? context.checks().comparison() : Optional.empty();
            comparison.ifPresent(TrialRunner.this::noteMasks);
            Optional<String> obstacle = comparison.flatMap(Comparison::obstacle);
            obstacle.ifPresent(reason -> context.cannotCompare(subject, reason));
            if (findings.stream().anyMatch(finding -> finding.violation().defect().isPresent())) {
                return CellStatus.UNDECIDED;
            }
            if (!findings.stream().allMatch(Finding::isWarning)) {
                return CellStatus.FAILED;
            }
            if (obstacle.isPresent()) {
                return CellStatus.UNDECIDED;
            }
            CellStatus status = statusOf(context.checks().transcript().orElse(Transcript.UNFINISHED).progress());
            if (status == CellStatus.PASSED && !findings.isEmpty()) {
                return CellStatus.WARNED;
            }
            return comparison.filter(Comparison::isVacuous).isPresent() ? CellStatus.NOT_REACHED : status;
        }
    }

    /** Returns true if a finding is of an alarm's check, and weighs at least as much. */
    private static boolean isAsGrave(Finding finding, Finding alarm) {
        return finding.violation().invariant().equals(alarm.violation().invariant())
                && (alarm.isWarning() || !finding.isWarning());
    }

    private static String kindOf(Finding alarm) {
        return alarm.weight() + " " + alarm.violation().signature();
    }

    /** Runs the references that a complete run needs, and hands on the decided comparison. */
    private void compare(Script script, Transcript transcript, Consumer<Comparison> receiver) {
        // A mask that the survey has learned could hide the effect of a repeated read.
        Masks masks = script.perturbation() instanceof Perturbation.Repetition ? Masks.BUILT_IN : plan.survey.masks();
        Comparison comparison =
                new Comparison(script, transcript, new Comparison.Known(context.list(), masks), references);
        comparison.nextReference().ifPresentOrElse(
                missing -> runReference(missing, reference -> compare(script, transcript, receiver)),
                () -> receiver.accept(comparison));
    }

    /**
     * Leaves out the requests that an alarm does not need. With restored rows, this takes a fraction of the time that
     * the minimizer would need.
     *
     * @param first the candidates to try before the removals of single requests
     */
    private void reduce(Finding alarm, Script best, List<Script> first, Consumer<Script> receiver) {
        List<Script> candidates = Stream.concat(first.stream(), best.reductions().stream())
                .filter(script -> script.firstImpossible(context.list()).isEmpty()).toList();
        tryInTurn(alarm, candidates, () -> receiver.accept(best),
                smaller -> reduce(alarm, smaller, List.of(), receiver));
    }

    private void tryInTurn(Finding alarm, List<Script> candidates, Runnable otherwise, Consumer<Script> receiver) {
        if (candidates.isEmpty() || reset != DataReset.ROWS) {
            otherwise.run();
            return;
        }
        Script candidate = candidates.get(0);
        Runnable next = () -> tryInTurn(alarm, candidates.subList(1, candidates.size()), otherwise, receiver);
        shared.addFirst(new Order(candidate, transcript -> {
            if (!transcript.isComplete()) {
                next.run();
                return;
            }
            compare(candidate, transcript, comparison -> comparison.finding().map(TrialRunner::kindOf)
                    .filter(kindOf(alarm)::equals).ifPresentOrElse(same -> receiver.accept(candidate), next));
        }));
    }

    private static CellStatus statusOf(Transcript.Progress progress) {
        return switch (progress) {
            case COMPLETE -> CellStatus.PASSED;
            case MISSED -> CellStatus.NOT_REACHED;
            case NO_EFFECT -> CellStatus.NO_EFFECT;
            case CUT_SHORT -> CellStatus.UNDECIDED;
        };
    }

    private void noteMasks(Comparison comparison) {
        comparison.masks().names().forEach(name -> remarks.add(new Remark(Remark.Topic.MASK, name)));
    }

    private void distrust() {
        falseAlarms++;
        if (falseAlarms >= MAX_FALSE_ALARMS) {
            useFreshStarts();
        }
    }

    private void useFreshStarts() {
        if (reset != DataReset.START) {
            reset = DataReset.START;
            // Runs with different resets have different starting states.
            references.clear();
        }
    }

    /**
     * Runs the queued scripts, and those that their receivers queue. Returns false if the search has ended first.
     *
     * @param afterExecution runs after each execution, to publish the results so far
     */
    boolean drain(Runnable afterExecution) {
        while (!(shared.isEmpty() && alone.isEmpty()) && context.listener().wantsMore()) {
            if (!alone.isEmpty()) {
                alone.remove().run();
            } else if (!canShare(shared.element().script)) {
                playAlone(shared.remove());
            } else {
                playTogether();
            }
            remarks.forEach(context::remark);
            remarks.clear();
            afterExecution.run();
        }
        return shared.isEmpty() && alone.isEmpty();
    }

    private boolean canShare(Script script) {
        return reset == DataReset.NEW_VALUES || reset == DataReset.ROWS && script.stateless();
    }

    private void playAlone(Order order) {
        // A violation needs a schedule, and not every reference can be written as one.
        Outcome outcome = context.play(order.script);
        Transcript transcript = context.checks().transcript().orElse(Transcript.UNFINISHED);
        if (outcome instanceof Outcome.Passed) {
            context.checks().recurrences()
                    .forEach(finding -> context.listener().found(batch, finding, TrialWords.of(order.script)));
        } else {
            Script written = Script.of(order.script.events());
            Outcome repeated = written.equals(order.script) ? outcome : context.play(written);
            context.concludeExecution(batch, repeated, TrialWords.of(written));
        }
        order.receiver.accept(transcript);
    }

    private void playTogether() {
        SharedExecution execution = new SharedExecution(context, plan.survey, reset);
        Deque<Order> running = new ArrayDeque<>();
        Deque<Script> played = new ArrayDeque<>();
        needsRestart = false;
        Outcome outcome = execution.run(() -> {
            if (needsRestart || execution.runs() == MAX_SHARED_RUNS || !context.listener().wantsMore()) {
                return Optional.empty();
            }
            Optional<Order> next = shared.stream().filter(order -> canShare(order.script)).findFirst();
            next.ifPresent(order -> {
                shared.remove(order);
                running.add(order);
            });
            return next.map(Order::script);
        }, transcript -> {
            if (reset == DataReset.NEW_VALUES && plan.survey.isContradictedBy(running.element().script, transcript)) {
                // The trials share something that new values do not renew. This one stays, to run from a fresh start.
                needsRestart = true;
                return;
            }
            Order done = running.remove();
            needsRestart |= transcript.progress() == Transcript.Progress.NO_EFFECT;
            played.addFirst(done.script);
            done.receiver.accept(transcript);
        });
        boolean isHealthy = outcome instanceof Outcome.Passed && !context.checks().hasNewRecurrence();
        if (isHealthy && running.isEmpty() && execution.runs() > 0) {
            return;
        }
        // The reset may be to blame, or the script that was running, or an earlier one.
        context.discardRemarks();
        useFreshStarts();
        running.forEach(shared::addFirst);
        boolean brokeAtEnd = !(outcome instanceof Outcome.Passed) && running.isEmpty();
        if (!isHealthy) {
            played.stream().filter(script -> brokeAtEnd || script.perturbation() instanceof Perturbation.FailedCall)
                    .forEach(script -> shared.add(new Order(script, ignored -> {})));
        }
    }
}
