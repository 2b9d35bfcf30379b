package dev.heddle.harness.run.replay;

import dev.heddle.harness.schedule.Schedule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * The search for today's names of the actors and message classes in a schedule. Where a delivery cannot happen, it
 * tries the names of the steps that are pending in its place. The names that take the schedule furthest win.
 */
final class NameSearch {
    private static final int MAX_EXECUTIONS = 60;

    /**
     * An execution with some names replaced.
     *
     * @param reach the number of the first delivery that was skipped
     * @param untried the further replacements that would have made this delivery possible
     */
    private record Attempt(List<NumberedEvent> events, int reach, List<Map<String, String>> untried) {}

    private final Schedule saved;
    private final BiConsumer<List<NumberedEvent>, NameCandidates> follower;

    /** @param follower follows events, and reports each impossible delivery to the candidates */
    NameSearch(Schedule saved, BiConsumer<List<NumberedEvent>, NameCandidates> follower) {
        this.saved = saved;
        this.follower = follower;
    }

    /** Returns a function that puts today's names into the deliveries of the saved events. It keeps their commands. */
    UnaryOperator<NumberedEvent> run(List<NumberedEvent> events) {
        List<NumberedEvent> renamed = furthest(events).events;
        return event -> event.event().delivery() == null ? event : renamed.get(event.number() - 1);
    }

    private Attempt furthest(List<NumberedEvent> events) {
        Attempt best = attempt(events);
        List<Attempt> open = new ArrayList<>(List.of(best));
        for (int executions = 1; executions < MAX_EXECUTIONS && best.reach != NameCandidates.END; executions++) {
            open.removeIf(attempt -> attempt.untried.isEmpty());
            Attempt last = open.stream().max(Comparator.comparingInt(Attempt::reach)).orElse(null);
            if (last == null) {
                break;
            }
            Attempt next = attempt(withNextReplacement(last));
            if (next.reach > last.reach) {
                open.add(next);
                best = next.reach > best.reach ? next : best;
            }
        }
        return best;
    }

    /** The earlier events keep their names, because one recorded name, such as INSTANCE, can stand for several. */
    private static List<NumberedEvent> withNextReplacement(Attempt attempt) {
        Map<String, String> names = attempt.untried.removeFirst();
        return attempt.events.stream()
                .map(event -> event.number() < attempt.reach ? event
                        : event.with(DeliveryNames.replaced(event.event(), names)))
                .toList();
    }

    private Attempt attempt(List<NumberedEvent> events) {
        NameCandidates candidates = new NameCandidates(saved);
        follower.accept(events, candidates);
        return new Attempt(events, candidates.firstSkipped(), candidates.replacements());
    }
}
