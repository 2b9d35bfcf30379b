package dev.heddle.report.explanation;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.HandoverFault;
import dev.heddle.harness.inject.fault.Hold;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Depth;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.schedule.event.SpuriousWakeup;
import dev.heddle.harness.world.delivery.Deviations;
import dev.heddle.minimizer.Neighborhood.Neighbor;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The description of how a passing {@link Neighbor} differs from the failing execution.
 *
 * @param events the events of the failing schedule
 */
record NearestPass(List<Event> events, Sentences failing, Sentences passing, Violation violation) {
    /**
     * A passing execution.
     *
     * @param condition the text after "It passes if"
     * @param decisive the steps of the failing execution that the condition is about; -1 means none
     */
    record Found(Sentences passing, String condition, List<Integer> decisive, boolean removesSoleRequest) {

        Found(Sentences passing, String condition, List<Integer> decisive) {
            this(passing, condition, decisive, false);
        }

        /** Returns an execution that passes only because it has no request, which needs no words. */
        static Found withoutSoleRequest(Sentences passing) {
            return new Found(passing, "", List.of(), true);
        }
    }

    /** Returns null if the change did not take effect, or cannot be described. */
    Found describe(Neighbor neighbor, Function<Schedule, Sentences> recorder) {
        int index = neighbor.index();
        Event event = At.plain(events.get(index));
        Event changed = neighbor.schedule().events().stream().skip(index).findFirst().orElse(null);
        int step = events.get(index) instanceof At ? failing.execution().indexOf(events.get(index)) : index;
        int changedStep = passing.execution().indexOf(changed);
        return switch (neighbor.change()) {
            case REMOVED -> event instanceof Postpone wait
                    ? swapped(recorder.apply(neighbor.failing()), sooner(wait.step().owner()))
                    : without(event, step);
            case MILDER -> changedStep < 0 ? null : at(step, milder(event, changed, step));
            case LATER -> changedStep < 0 ? null : at(step, later(index, changed, step));
            case REORDERED -> changedStep == step ? before(step, step) : null;
            case POSTPONED -> swapped(recorder.apply(neighbor.failing()), null);
            case OTHER_SCHEDULE -> new Found(passing, "the test runs in another schedule", List.of());
            case DEFAULT_SCHEDULE -> new Found(passing, "the test runs in the default schedule"
                    + (neighbor.schedule().header().equals(neighbor.failing().header()) ? "" : " with another seed"),
                    List.of());
        };
    }

    private String milder(Event fault, Event changed, int step) {
        if (fault instanceof Crash) {
            return "the process is only killed in step " + (step + 1) + ", and the power stays on";
        }
        return "step " + (step + 1) + " has a less severe fault: " + failing.happening(At.plain(changed));
    }

    private String later(int index, Event changed, int step) {
        Event original = events.get(index);
        String delay = ShortForms.duration(changed.atNanos() - original.atNanos());
        // The last event only ends the schedule.
        boolean movesOthers = index < events.size() - 2;
        return subject(At.plain(original), step) + " " + delay + " later"
                + (movesOthers ? ", as do all later steps" : "");
    }

    private String subject(Event event, int step) {
        if (event instanceof Command command && !command.startsSession()) {
            String which = isRepeated(event) ? "the last " : "";
            return command.client() + " sends " + which + command.text() + " to " + command.node();
        }
        return "step " + (step + 1) + " happens";
    }

    private boolean isRepeated(Event event) {
        return events.stream().map(At::plain).filter(event::equals).count() > 1;
    }

    private Found without(Event event, int step) {
        return switch (event) {
            case SpuriousWakeup wakeup -> new Found(passing,
                    failing.execution().name(wakeup.owner()) + " does not wake up spuriously at " + wakeup.location(),
                    List.of());
            case Preempt preempt when preempt.location().equals(Deviations.AFTER_SEND) ->
                swapped(failing, sooner(preempt.owner()));
            case Preempt preempt -> notPreempted(preempt);
            case Hold hold -> swapped(failing, sooner(hold.owner()));
            case Command command -> withoutCommand(command, step);
            case HandoverFault _ -> at(step, "step " + (step + 1) + " runs without a fault");
            default -> at(step, "step " + (step + 1) + " does not happen");
        };
    }

    private Found withoutCommand(Command command, int step) {
        if (events.stream().map(At::plain).filter(Command.class::isInstance).count() == 1) {
            return Found.withoutSoleRequest(passing);
        }
        if (command.startsSession()) {
            return at(step, "the session of " + command.node() + " is skipped");
        }
        String which = isRepeated(command) ? " in step " + (step + 1) : "";
        return at(step, command.client() + " does not send " + command.text() + which);
    }

    private Found notPreempted(Preempt preempt) {
        AnnotatedExecution execution = failing.execution();
        OptionalInt last = IntStream.range(0, execution.size()).filter(step -> isPreemptedBy(preempt, step)).max();
        if (last.isEmpty()) {
            return swapped(failing, null);
        }
        int step = last.getAsInt();
        String thread = execution.prefix(step) + execution.name(preempt.owner());
        boolean isInApplication = Depth.of(preempt.location()) == Depth.APPLICATION;
        String place = isInApplication ? "at " + preempt.location() : "in step " + (step + 1);
        Found withoutPreemption = at(step, thread + " is not preempted " + place);
        // A preemption during which no other application code runs matters only as a delay.
        boolean isOnlyDelay = execution.ids().get(step) != null && !isOvertaken(step);
        return isOnlyDelay ? swapped(failing, withoutPreemption) : withoutPreemption;
    }

    private boolean isPreemptedBy(Preempt preempt, int step) {
        return failing.execution().step(step).output().sent().stream().anyMatch(sent -> sent instanceof Run run
                && run.owner().equals(preempt.owner()) && preempt.location().equals(run.resumesAt()));
    }

    private boolean isOvertaken(int preempted) {
        Run resumption = failing.execution().step(preempted).output().resumption();
        return IntStream.range(preempted + 1, failing.execution().size())
                .takeWhile(step -> !failing.execution().event(step).equals(resumption))
                .anyMatch(failing.execution()::runsApplication);
    }

    /** @param near a failing execution that may be closer to the passing one than the one being explained */
    private Found swapped(Sentences near, Found otherwise) {
        Swap swap = Swap.between(near, passing, near.execution().end(violation));
        if (swap != null) {
            int late = failing.execution().indexOf(near.execution().event(swap.late()));
            int early = failing.execution().indexOf(passing.execution().event(swap.early()));
            boolean isBeforeViolation = late >= 0 && late <= failing.execution().end(violation);
            boolean isInOtherOrder = early < 0 || early > late;
            if (isBeforeViolation && isInOtherOrder && !followsFrom(swap.early(), late)) {
                return before(swap.early(), late);
            }
        }
        return near == failing ? otherwise : swapped(failing, otherwise);
    }

    /** Returns true if a step of the failing execution causes what a passing step does, so that they cannot swap. */
    private boolean followsFrom(int passingStep, int failingStep) {
        String text = passing.of(passingStep).text();
        return failing.steps().filter(step -> step > failingStep && failing.of(step).text().equals(text)).limit(1)
                .flatMap(failing.execution()::causes).anyMatch(cause -> cause == failingStep);
    }

    private Found before(int passingStep, int failingStep) {
        Sentences.Sentence early = passing.of(passingStep);
        Event event = passing.execution().event(passingStep);
        int step = failing.execution().indexOf(event);
        return new Found(passing, "this happens before step " + (failingStep + 1) + ": "
                + (early.opening().isEmpty() ? passing.happening(event) : early.opening())
                + (early.opening().endsWith(early.location()) ? "" : " (" + early.location() + ")"),
                List.of(failingStep, step < 0 ? failing.execution().origin(event).step() : step));
    }

    private Found sooner(String owner) {
        return new Found(passing, failing.execution().name(owner) + " is scheduled sooner", List.of());
    }

    private Found at(int step, String condition) {
        return step < 0 ? null : new Found(passing, condition, List.of(step));
    }
}
