package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.run.check.Checker;
import dev.heddle.harness.run.replay.Follower.Entry;
import dev.heddle.harness.run.replay.Follower.Fate;
import dev.heddle.harness.run.replay.NearbyExecution.Conclusion;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.world.error.UnknownCommandException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The executions of one {@link NearbySearch}. It runs them, counts them, and keeps the one that says the most. */
final class NearbyExecutions {
    private final Checker checker;
    private final Coordinator coordinator;
    private final Schedule saved;
    private final Predicate<Outcome> isAccepted;
    private int count;
    private long steps;
    private Optional<NearbyExecution> best = Optional.empty();
    private volatile Variant latest;

    /** @param isAccepted returns true if the user has accepted the last execution's violation, or all its questions */
    NearbyExecutions(Checker checker, Schedule saved, Predicate<Outcome> isAccepted) {
        this.checker = checker;
        this.saved = saved;
        this.isAccepted = isAccepted;
        coordinator = checker.coordinator();
        latest = Variant.of(saved);
    }

    int count() {
        return count;
    }

    long steps() {
        return steps;
    }

    Optional<NearbyExecution> best() {
        return best;
    }

    Variant latest() {
        return latest;
    }

    /** Returns true if no further execution can change the result. */
    boolean areDecisive() {
        return best.filter(execution -> execution.conclusion().compareTo(Conclusion.RECORDED_VIOLATION) >= 0)
                .isPresent();
    }

    /** Keeps an execution if it says more than all before it. Of two that are incomplete, the longer says more. */
    void consider(NearbyExecution execution) {
        Comparator<NearbyExecution> order = Comparator.comparing(NearbyExecution::conclusion)
                .thenComparingInt(one -> one.conclusion() == Conclusion.INCOMPLETE
                        ? one.lost().map(Divergence::event).orElse(0)
                        : 0);
        if (best.isEmpty() || order.compare(execution, best.get()) > 0) {
            best = Optional.of(execution);
        }
    }

    /** Runs a variant of a script. */
    NearbyExecution play(Variant variant) {
        Outcome outcome = run(variant, world -> null);
        return new NearbyExecution(variant, variant, conclusion(outcome, true), outcome, true, Optional.empty());
    }

    /** Runs a variant with its follower. */
    NearbyExecution follow(Variant variant, Follower follower) {
        Outcome outcome;
        try {
            outcome = run(variant, follower);
        } catch (UnknownCommandException unknown) {
            Divergence lost = divergenceAt(follower.numberOf(unknown.command()), unknown.getMessage());
            return new NearbyExecution(
                    variant, variant, Conclusion.INCOMPLETE, new Outcome.Diverged(lost), false, Optional.of(lost));
        }
        List<Entry> entries = follower.entries(coordinator.observe(() -> coordinator.world().history().events()));
        Variant attempted = variant.with(entries.stream().map(Entry::event).toList());
        // A strict replay without a violation would diverge at a preemption that hits nothing.
        boolean hasPassed = outcome instanceof Outcome.Passed;
        Variant executed = variant.with(entries.stream()
                .filter(entry -> entry.fate() != Fate.SKIPPED && !(hasPassed && follower.isIdlePreemption(entry)))
                .map(Entry::event).toList());
        Optional<Divergence> lost = firstLost(entries, outcome);
        boolean isEventForEvent = lost.isEmpty()
                && entries.stream().noneMatch(entry -> isDeparture(entry.event(), entry.fate()))
                && (outcome instanceof Outcome.Violated || coordinator.world().preemptions().unreached() == null);
        return new NearbyExecution(
                executed, attempted, conclusion(outcome, lost.isEmpty()), outcome, isEventForEvent, lost);
    }

    private static boolean isDeparture(NumberedEvent event, Fate fate) {
        return event.number() == NumberedEvent.ADDED || (fate == Fate.SKIPPED && !At.plain(event.event()).isRepair());
    }

    private Outcome run(Variant variant, Strategy strategy) {
        count++;
        latest = variant;
        try {
            return UnknownCommandException.alsoFromHooks(
                    () -> checker.replay(variant.toSchedule(saved.header()), strategy, StepListener.NONE));
        } finally {
            steps += coordinator.steps();
        }
    }

    /** Runs timed events that lack some of the faults. */
    void probe(Variant variant, PreemptionSites.Observer observer) {
        probe(variant, new TimedFollower(variant.events(), observer, FollowerStyle.eventForEvent(true), false));
    }

    /** Runs an execution that prepares the search. It matters only if it shows something wrong. */
    void probe(Variant variant, Follower follower) {
        NearbyExecution probe = follow(variant, follower);
        count--;
        if (probe.conclusion().compareTo(Conclusion.PASSED) > 0) {
            consider(probe);
        }
    }

    /** Moves the faults of the last execution to the calls that they name. Returns empty if none has to move. */
    Optional<Variant> withFaultsAtCalls(NearbyExecution last, PreemptionSites.Observer observer) {
        if (last.outcome() instanceof Outcome.Diverged || last.conclusion().compareTo(Conclusion.VIOLATION) >= 0) {
            return Optional.empty();
        }
        Variant attempted = last.attempted();
        // The follower has added the overtime to the end, and the next follower will do so again.
        Variant missing = attempted.with(attempted.events().stream()
                .map(event -> At.plain(event.event()) instanceof End
                        ? event.with(((At) event.event()).delayed(-Retiming.OVERTIME_NANOS))
                        : event)
                .toList());
        Retiming retiming = Retiming.afterReplay(coordinator, missing.toSchedule(saved.header()));
        count += retiming.executions();
        if (!retiming.failingProbe().isEmpty()) {
            probe(missing.picking(retiming.failingProbe()), observer);
        }
        boolean hasMoved = retiming.executions() > 0 && retiming.missing().isEmpty();
        return hasMoved && !areDecisive() ? Optional.of(missing.picking(retiming.events())) : Optional.empty();
    }

    /** Returns the first command or fault that has not happened. A violation excuses those that would have followed. */
    private Optional<Divergence> firstLost(List<Entry> entries, Outcome outcome) {
        boolean hasEndedEarly = !(outcome instanceof Outcome.Passed);
        List<At> named = entries.stream().filter(entry -> entry.fate() == Fate.HAPPENED)
                .map(entry -> entry.event().event()).filter(event -> At.pointOf(event).isPresent()).map(At.class::cast)
                .toList();
        List<At> missedCalls = hasEndedEarly ? List.of() : Retiming.missedCalls(coordinator, named);
        for (Entry entry : entries) {
            Event event = entry.event().event();
            if (entry.event().number() == NumberedEvent.ADDED || !isRequired(At.plain(event))) {
                continue;
            }
            boolean isMissing = entry.fate() == Fate.SKIPPED || (entry.fate() == Fate.UNREACHED && !hasEndedEarly);
            if (isMissing || (event instanceof At at && missedCalls.contains(at))) {
                String reason = At.pointOf(event).isPresent() ? "its call never comes" : entry.reason();
                return Optional.of(divergenceAt(entry.event().number(), reason));
            }
        }
        return Optional.empty();
    }

    /** Returns true for a command or a fault. A repair may simply not be needed. */
    private static boolean isRequired(Event event) {
        return event instanceof Event.External && !event.isRepair()
                && !(event instanceof Preempt || event instanceof End);
    }

    private Divergence divergenceAt(int number, @Nullable String reason) {
        return new Divergence(number, saved.events().get(number - 1).line(), reason, List.of());
    }

    private Conclusion conclusion(Outcome outcome, boolean isComplete) {
        if (outcome instanceof Outcome.Unsupported || outcome instanceof Outcome.Faulty) {
            return Conclusion.UNSUPPORTED;
        }
        boolean isRecorded = outcome instanceof Outcome.Violated violated
                && violated.violation().sameSignature(saved.header().violation());
        // The recorded violation fails its schedule even if it is accepted, as it does in an exact replay.
        boolean isOpen = isRecorded || !isAccepted.test(outcome);
        if (outcome instanceof Outcome.Violated violated && isOpen) {
            return violated.violation().mayBeRecordedAs(saved.header().violation())
                    ? Conclusion.RECORDED_VIOLATION
                    : Conclusion.VIOLATION;
        }
        if (!(outcome instanceof Outcome.Passed)) {
            return Conclusion.INCOMPLETE;
        }
        if (isOpen) {
            return Conclusion.QUESTION;
        }
        if (!isComplete) {
            return Conclusion.INCOMPLETE;
        }
        return coordinator.passed() ? Conclusion.PASSED : Conclusion.UNDECIDED;
    }
}
