package dev.heddle.minimizer;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.StepId;
import dev.heddle.harness.schedule.event.TaskKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reductions for a test's postponements. A search makes each of them just long enough for the steps that overtake
 * it, so removing one shifts the others. Once they are stretched, they no longer depend on the number of those steps.
 */
final class Waits {
    private Waits() {}

    /** Keeps only one or two of the longest waits, stretched. A preemption alone counts as the shortest wait. */
    static Stream<Candidate> longest(Execution current) {
        List<Event> events = current.events();
        if (events.stream().map(At::plain).noneMatch(Postpone.class::isInstance)) {
            return Stream.empty();
        }
        Stream<StepId> postponed = postponements(events).sorted(Comparator.comparingInt(Postpone::micros).reversed())
                .map(Postpone::step);
        List<StepId> steps = Stream.concat(postponed, resumptions(events).keySet().stream()).distinct()
                .limit(Tuning.BREADTH * Tuning.BREADTH).toList();
        List<StepId> paired = steps.stream().limit(Tuning.BREADTH).toList();
        return Stream.concat(steps.stream().map(List::of), paired.stream()
                .flatMap(one -> paired.stream().filter(other -> other != one).map(other -> List.of(one, other))))
                .map(kept -> Candidate.of(current, only(events, kept)));
    }

    /** Returns events in which only the given steps wait, each half as long as the previous one. */
    private static List<Event> only(List<Event> events, List<StepId> steps) {
        Map<StepId, Preempt> resumptions = resumptions(events);
        List<Event> kept = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            Stream.ofNullable(resumptions.get(steps.get(i))).forEach(preempt -> kept.add(new At(0, preempt)));
            kept.add(new At(0, new Postpone(steps.get(i), Tuning.LONG_WAIT_MICROS >> i)));
        }
        events.stream().filter(event -> !(At.plain(event) instanceof Postpone || At.plain(event) instanceof Preempt))
                .forEach(kept::add);
        return renumbered(events, kept);
    }

    /** Multiplies all postponements by the same factor, which mostly preserves the order in which they end. */
    static List<Event> stretched(List<Event> events) {
        int longest = postponements(events).mapToInt(Postpone::micros).reduce(1, Math::max);
        int factor = Math.max(1, Tuning.LONG_WAIT_MICROS / longest);
        return map(events, wait -> new Postpone(wait.step(), wait.micros() * factor));
    }

    /** Adjusts the postponements of resumptions to the preemptions that are kept. */
    static List<Event> renumbered(List<Event> original, List<Event> kept) {
        Map<StepId, Preempt> before = resumptions(original);
        Map<Preempt, StepId> after = new HashMap<>();
        resumptions(kept).forEach((step, preempt) -> after.put(preempt, step));
        return map(kept, wait -> {
            StepId step = before.containsKey(wait.step()) ? after.get(before.get(wait.step())) : wait.step();
            return step == null ? null : new Postpone(step, wait.micros());
        });
    }

    /** Returns the preemptions by the steps that resume them, which are numbered per owner and location. */
    private static Map<StepId, Preempt> resumptions(List<Event> events) {
        Map<List<String>, Integer> counts = new HashMap<>();
        Map<StepId, Preempt> resumptions = new LinkedHashMap<>();
        events.stream().map(At::plain).filter(Preempt.class::isInstance).map(Preempt.class::cast).distinct()
                .sorted(Comparator.comparingInt(Preempt::occurrence)).forEach(preempt -> {
                    String label = TaskKind.RESUME_AT.label(preempt.location());
                    int number = counts.merge(List.of(preempt.owner(), label), 1, Integer::sum);
                    resumptions.put(new StepId(preempt.owner(), label, number), preempt);
                });
        return resumptions;
    }

    private static Stream<Postpone> postponements(List<Event> events) {
        return events.stream().map(At::plain).filter(Postpone.class::isInstance).map(Postpone.class::cast);
    }

    /** Replaces each postponement, or removes it if the function returns null. */
    static List<Event> map(List<Event> events, UnaryOperator<@Nullable Postpone> change) {
        return events.stream().flatMap(event -> event instanceof At at && at.event() instanceof Postpone wait
                ? Stream.ofNullable(change.apply(wait)).map(at::with)
                : Stream.of(event)).toList();
    }
}
