package dev.heddle.harness.event;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A preemption: the next time that an actor, one of its tasks or a thread reaches a source location, it pauses there
 * briefly while others run.
 *
 * @param location a source file and a line, such as {@code Cache.java:41}; see {@link Depth} for other forms
 * @param occurrence 1 for the next operation on that line, 2 for the one after it, and so on
 */
public record Preempt(String owner, String location, int occurrence) implements Event.External, Action {
    public static final Verb VERB = new Verb("preempt n1/cache at Cache.java:41", Preempt::read);

    static Preempt read(Form form, String rest) {
        String[] words = rest.split(" ");
        boolean numbered = words.length == 4 && words[3].startsWith("#");
        if (words.length != 3 && !numbered || !words[1].equals("at")) {
            throw form.mismatch();
        }
        return new Preempt(form.name(words[0]), words[2], numbered ? form.number(words[3].substring(1)) : 1);
    }

    @Override
    public String line() {
        return "preempt " + owner + " at " + location + (occurrence == 1 ? "" : " #" + occurrence);
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return owner + " will be preempted at " + location;
    }

    @Override
    public List<String> nodes() {
        return List.of(Event.nodeOf(owner));
    }

    @Override
    public boolean faultFree() {
        return true;
    }

    /**
     * Returns preemptions at earlier occurrences. With these, a schedule needs fewer steps that merely pass through the
     * location.
     */
    @Override
    public List<Event> milderForms() {
        return IntStream.of(occurrence - 1, occurrence / 2, 1).distinct()
                .filter(earlier -> earlier >= 1 && earlier < occurrence)
                .<Event>mapToObj(earlier -> new Preempt(owner, location, earlier))
                .toList();
    }

    @Override
    public Event toEvent() {
        return this;
    }
}
