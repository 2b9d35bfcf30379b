package dev.heddle.runner.schedule;

import dev.heddle.harness.run.replay.NumberedEvent;
import dev.heddle.harness.run.replay.Variant;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.InputText;
import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The update of a schedule file to a variant. It keeps the file's other lines, its comments and its encoding. */
public record ScheduleRewrite(ScheduleFile saved, Variant variant) {
    /**
     * Writes the file, and returns a message for the user.
     *
     * @throws UsageException if the file cannot be written
     */
    public String apply() {
        Map<Integer, List<Event>> replacements = replacements();
        boolean hasOtherSeed = variant.seed() != saved.schedule().header().seed();
        String rewritten = saved.source().replacing(variant.seed(), replacements);
        Schedule readBack = ScheduleFile.parse(saved.name(), rewritten);
        if (!readBack.equals(variant.toSchedule(saved.source().schedule().header()))) {
            throw new IllegalStateException("the new text of " + saved.name() + " would be read as another schedule");
        }
        try {
            WholeFile.write(saved.path(), InputText.encodeLike(Files.readAllBytes(saved.path()), rewritten));
        } catch (IOException e) {
            throw new UsageException("cannot rewrite " + saved.name() + ": " + FileErrors.words(e), e);
        }
        return "rewrote " + Quantity.of(replacements.size() + (hasOtherSeed ? 1 : 0), "line") + " of " + saved.name();
    }

    /** Returns the events that take the place of each one that changes. An added step goes with the next event. */
    private Map<Integer, List<Event>> replacements() {
        List<Event> recorded = saved.schedule().events();
        Map<Integer, List<Event>> replacements = new TreeMap<>();
        for (int number = 1; number <= recorded.size(); number++) {
            replacements.put(number, new ArrayList<>());
        }
        // A fault that has moved past a command takes that command's line.
        Iterator<Integer> numbers = variant.events().stream().map(NumberedEvent::number)
                .filter(number -> number != NumberedEvent.ADDED).sorted(Comparator.reverseOrder()).iterator();
        int next = recorded.size();
        for (NumberedEvent event : variant.events().reversed()) {
            next = event.number() == NumberedEvent.ADDED ? next : numbers.next();
            replacements.computeIfAbsent(next, _ -> new ArrayList<>()).addFirst(event.event());
        }
        replacements.entrySet().removeIf(line -> line.getValue().equals(List.of(recorded.get(line.getKey() - 1))));
        return replacements;
    }
}
