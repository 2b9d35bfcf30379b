package dev.heddle.harness.schedule;

import java.util.function.BiFunction;

/**
 * The keyword that starts an event line, with a parser for the rest of the line.
 *
 * @param form an example of such a line, for error messages
 * @param reader creates the event from the text after the word and a space
 */
public record Verb(Form form, BiFunction<Form, String, Event> reader) {
    /** @param example an example of such a line, which begins with the word */
    public Verb(String example, BiFunction<Form, String, Event> reader) {
        this(new Form(example), reader);
    }

    public String word() {
        int space = form.example().indexOf(' ');
        return space < 0 ? form.example() : form.example().substring(0, space);
    }
}
