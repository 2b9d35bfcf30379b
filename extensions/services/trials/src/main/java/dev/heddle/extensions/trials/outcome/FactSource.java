package dev.heddle.extensions.trials.outcome;

import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The place where facts of one kind come from.
 *
 * @param name the table, the class of the event, the request or the actor
 * @param part the path of a collection within a document, such as {@code articles[]}, or an empty string
 */
public record FactSource(SourceKind kind, String name, String part) implements Comparable<FactSource> {
    private static final Comparator<FactSource> ORDER =
            Comparator.comparing(FactSource::kind).thenComparing(FactSource::name).thenComparing(FactSource::part);

    /** The parts of an outcome. */
    public enum SourceKind {
        ROW("the table %s"),
        EVENT("the stored %s"),
        CALL("the call %s"),
        /** The reply to a GET. */
        READ("the reply to %s"),
        /** The reply to any other request. Unlike a read, it cannot be asked for again. */
        REPLY("the reply to %s"),
        /** The state of an actor that the scenario has selected. */
        SELECTED_STATE("the state of %s"),
        /** The fields of an actor, which no client or other system can see. */
        PRIVATE_STATE("the state of %s");

        private final String format;

        SourceKind(String format) {
            this.format = format;
        }

        /** Returns true for data that outlives a crash of the application. */
        public boolean isStored() {
            return this == ROW || this == EVENT;
        }

        /** Returns true for stored data, and for what a partner has received. */
        public boolean isLasting() {
            return isStored() || this == CALL;
        }

        public boolean isReply() {
            return this == READ || this == REPLY;
        }

        public boolean isState() {
            return this == SELECTED_STATE || this == PRIVATE_STATE;
        }
    }

    public FactSource(SourceKind kind, String name) {
        this(kind, name, "");
    }

    /** Returns the source of the whole document. */
    public FactSource whole() {
        return new FactSource(kind, name);
    }

    /** Returns a phrase such as {@code the table wallets}. */
    public String words() {
        return kind.format.formatted(name) + (part.isEmpty() ? "" : " at " + part);
    }

    /** Returns the name of one field, such as {@code wallets.cents} or {@code GET /tags: tags[].name}. */
    public String nameOf(String field) {
        String path = Stream.of(part, field).filter(text -> !text.isEmpty()).collect(Collectors.joining("."));
        if (path.isEmpty()) {
            return name;
        }
        return name + (kind.isStored() ? "." : ": ") + path;
    }

    @Override
    public int compareTo(FactSource other) {
        return ORDER.compare(this, other);
    }
}
