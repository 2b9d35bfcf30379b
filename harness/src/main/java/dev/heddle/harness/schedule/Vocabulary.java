package dev.heddle.harness.schedule;

import dev.heddle.harness.support.text.Excerpt;
import java.util.List;

/** The kinds of event that can be read. */
public record Vocabulary(List<Verb> verbs) {
    private static final int MAX_LISTED = 20;
    private static final int MAX_SHOWN = 40;

    public Vocabulary {
        verbs = List.copyOf(verbs);
    }

    /**
     * Parses an event line.
     *
     * @throws IllegalArgumentException if the line is not a valid event; the message is shown to the user
     */
    public Event parse(String line) {
        int space = line.indexOf(' ');
        String word = space < 0 ? line : line.substring(0, space);
        String currentWord = FormerWords.current(word);
        for (Verb verb : verbs) {
            if (verb.word().equals(currentWord)) {
                return verb.reader().apply(verb.form(), space < 0 ? "" : line.substring(space + 1));
            }
        }
        throw new IllegalArgumentException("unknown event '" + Excerpt.of(word, MAX_SHOWN)
                + "'; expected one of "
                + String.join(", ", verbs.stream().limit(MAX_LISTED).map(Verb::word).toList())
                + (verbs.size() > MAX_LISTED ? " and the others in docs/schedule-format.md" : ""));
    }
}
