package dev.heddle.minimizer.pass;

import dev.heddle.harness.event.At;
import dev.heddle.harness.event.Postpone;
import dev.heddle.harness.event.Preempt;
import dev.heddle.harness.event.StepId;
import dev.heddle.harness.schedule.Event;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** A pass that replaces all deviations from a test's default schedule with one long delay of a single step. */
final class OneLongWait extends ListPass {
    private static final int MAX_STEPS = 20;
    private static final int MICROS = 5_000;

    private final List<StepId> defaultSchedule;

    OneLongWait(List<StepId> defaultSchedule) {
        super("one long wait");
        this.defaultSchedule = defaultSchedule;
    }

    @Override
    List<Candidate> candidates(Execution current) {
        List<Event> deviations = current.events().stream().map(At::plain).filter(event -> !event.last()).toList();
        // A preemption often matters only because it delays a later step of its actor.
        List<StepId> steps = defaultSchedule.stream().filter(step -> deviations.stream()
                .anyMatch(event -> event instanceof Preempt preempt && preempt.owner().equals(step.owner())))
                .collect(Collectors.toList());
        deviations.stream().filter(Postpone.class::isInstance).forEach(event -> steps.add(((Postpone) event).step()));
        Collections.reverse(steps);
        Event end = current.events().get(deviations.size());
        return steps.stream().limit(deviations.size() < 2 ? 0 : MAX_STEPS).map(step -> Candidate.of(
                current, List.of(new At(0, new Postpone(step, MICROS)), end), Matching.EQUAL)).toList();
    }
}
