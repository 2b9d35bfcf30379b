package dev.heddle.report.explanation;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.world.log.Note.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Two steps whose order determines whether an execution passes.
 *
 * @param early the step that comes first in the passing execution, as an index into that execution
 * @param late the step that comes first in the failing execution, as an index into that execution
 */
record Swap(int early, int late) {
    /** The number of steps after the first difference that are compared. */
    private static final int WINDOW = 40;

    /** Returns the first two related steps that have swapped order, or null. */
    static Swap between(Sentences failing, Sentences passing, int end) {
        List<Integer> bad = tellable(failing);
        List<Integer> good = tellable(passing);
        List<Event> badEvents = bad.stream().map(failing.execution()::event).toList();
        List<Event> goodEvents = good.stream().map(passing.execution()::event).toList();
        int same = Math.max(0, Arrays.mismatch(badEvents.toArray(), goodEvents.toArray()));
        List<Swap> swaps = new ArrayList<>();
        for (int late = same; late < Math.min(bad.size(), same + WINDOW) && bad.get(late) <= end; late++) {
            int until = Math.min(same + WINDOW, position(goodEvents, badEvents.get(late)));
            for (int early = same; early < until; early++) {
                if (position(badEvents, goodEvents.get(early)) > late) {
                    swaps.add(new Swap(good.get(early), bad.get(late)));
                }
            }
            if (!swaps.isEmpty() && !goodEvents.contains(badEvents.get(late))) {
                // The executions have diverged, so all later differences are only consequences.
                break;
            }
        }
        return swaps.stream().filter(swap -> swap.rank(failing, passing, end) > 0)
                .max(Comparator.comparingInt(swap -> swap.rank(failing, passing, end))).orElse(null);
    }

    /** Prefers steps that exist in both executions, that are related, and that are in the application's code. */
    private int rank(Sentences failing, Sentences passing, int end) {
        boolean inBoth = failing.execution().origin(passing.execution().event(early)).step() >= 0;
        boolean related = !Collections.disjoint(touched(passing, early), touched(failing, late));
        boolean placed =
                !passing.of(early).location().isEmpty() && (!failing.of(late).location().isEmpty() || late == end);
        boolean faint = Math.min(passing.of(early).weight(), failing.of(late).weight()) == Sentences.FAINT;
        boolean sameThread = failing.of(late).actor().equals(passing.of(early).actor())
                && !(failing.execution().event(late) instanceof Deliver)
                && !(passing.execution().event(early) instanceof Deliver);
        if (sameThread) {
            return 0;
        }
        if (!inBoth && !related) {
            return 0;
        }
        return (inBoth ? 4 : 0) + (related ? 2 : 0) + (placed ? 1 : 0) + (faint ? 0 : 1);
    }

    private static List<Integer> tellable(Sentences sentences) {
        return sentences.steps().filter(step -> sentences.execution().event(step) instanceof Handover).boxed().toList();
    }

    /** Returns the position of an event, or the end of the list if the event is missing. */
    private static int position(List<Event> events, Event event) {
        return events.contains(event) ? events.indexOf(event) : events.size();
    }

    /** Returns the actors that a step runs or sends to, and the shared variables and files that it uses. */
    private static Set<String> touched(Sentences sentences, int step) {
        return Stream.concat(Stream.of(sentences.of(step).actor()), sentences.of(step).effects().stream()
                .filter(effect -> List.of(Kind.ACTION, Kind.READ, Kind.WRITE).contains(effect.kind()))
                .map(effect -> effect.about().replaceFirst("#\\d+$", "")))
                .filter(name -> !name.isEmpty()).collect(Collectors.toSet());
    }
}
