package dev.heddle.minimizer.pass;

import dev.heddle.harness.schedule.Event;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.EventShape;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Replaces the texts of commands by simpler ones. A text is used at most as often as in the execution that was found,
 * because the scenario's clients might never send it more often.
 */
final class CommandTexts extends ListPass {

    private final List<String> available;

    CommandTexts(Execution found) {
        super("commands");
        available = texts(found)
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())).toList();
    }

    private static Stream<String> texts(Execution execution) {
        return execution.events().stream().map(EventShape::commandText).filter(Objects::nonNull);
    }

    @Override
    List<Candidate> candidates(Execution current) {
        List<Event> events = current.events();
        List<String> unused = new ArrayList<>(available);
        texts(current).forEach(unused::remove);
        List<String> texts = texts(current).filter(unused::contains).distinct().toList();
        List<Candidate> candidates = new ArrayList<>();
        for (int i = 0; i < events.size(); i++) {
            String text = EventShape.commandText(events.get(i));
            for (String other : text == null ? List.<String>of() : texts) {
                if (available.indexOf(other) < available.indexOf(text)) {
                    List<Event> changed = new ArrayList<>(events);
                    changed.set(i, EventShape.withText(events.get(i), other));
                    candidates.add(Candidate.of(current, changed, Matching.FIRST_OF_KIND));
                }
            }
        }
        return candidates;
    }
}
