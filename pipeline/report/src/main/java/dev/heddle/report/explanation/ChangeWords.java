package dev.heddle.report.explanation;

import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.ReadValue;
import dev.heddle.harness.run.trace.NodeChange.FieldChange;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.Note.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Descriptions of value changes. For a collection, only the elements that differ are listed. */
final class ChangeWords {
    private ChangeWords() {}

    /**
     * Describes a change to a node's field.
     *
     * @param others the other notes of the step, which show the line that made the change
     */
    static Note note(FieldChange change, NodeView view, List<Note> others) {
        Difference difference = Difference.of(change);
        Clause own = view.describeChange(change.field(), difference.removed, difference.added);
        return new Note(Kind.CHANGE, own == null ? clause(Clause.value(change.field()), change) : own, change.field(),
                site(change, others));
    }

    /** Describes a field that differs after a crash. No code has changed it. */
    static Note afterRestart(FieldChange change) {
        if (!change.replaced()) {
            return new Note(Kind.CHANGE, Clause.NONE, change.field(), Note.Site.NONE);
        }
        Clause field = Clause.of(
                "%s = %s (was %s)", change.field(), Excerpt.ofValue(change.after()), Excerpt.ofValue(change.before()));
        return new Note(
                Kind.CHANGE, Clause.of(Clause.Type.CHANGE, "now has %s", field), change.field(), Note.Site.NONE);
    }

    /** Describes a change to a value that a property reads. */
    static Note note(ReadValue read, String before, String after, List<Note> others) {
        return new Note(Kind.CHANGE, clause(read.label(), new FieldChange(read.key(), before, after)),
                read.name().words(), site(new FieldChange(read.key(), before, after), others));
    }

    /** The elements removed from and added to a list, or the old and new values. */
    private record Difference(List<String> removed, List<String> added) {
        static Difference of(FieldChange change) {
            List<String> removed = elements(change.before());
            List<String> added = elements(change.after());
            added.removeIf(removed::remove);
            return new Difference(removed, added);
        }
    }

    /** Returns the line that writes a field or, if it has another name, the only line that can have changed it. */
    private static Note.Site site(FieldChange change, List<Note> others) {
        List<Note> writes = others.stream().filter(note -> note.kind() == Kind.WRITE).toList();
        List<Note.Site> fitting = writes.stream().filter(note -> note.clause().is(Clause.Type.CALL)
                ? writes.size() == 1 && mayCause(note.clause().values(), change)
                : note.clause().values().contains(change.after())).map(Note::site).distinct().toList();
        return writes.stream().filter(note -> note.about().contains("." + change.field() + "#")).map(Note::site)
                .findFirst().orElse(fitting.size() == 1 ? fitting.get(0) : Note.Site.NONE);
    }

    /** @param call the method, its key if that is known, and the collection */
    private static boolean mayCause(List<String> call, FieldChange change) {
        return isCollection(String.valueOf(change.after()))
                && (call.size() < 3 || (change.before() + change.after()).contains(call.get(1)));
    }

    private static Clause clause(Clause name, FieldChange change) {
        if (!change.replaced()) {
            return change.after() == null ? Clause.NONE
                    : Clause.of("sets %s to %s", name, Excerpt.ofValue(change.after()));
        }
        if (!isCollection(change.before()) || !isCollection(change.after())) {
            return Clause.of(Clause.Type.CHANGE, "changes %s", replacement(name, change.before(), change.after()));
        }
        Difference difference = Difference.of(change);
        String lost = Excerpt.ofValue(String.join(", ", difference.removed));
        String gained = Excerpt.ofValue(String.join(", ", difference.added));
        // A map's value may have changed in place, even just before its removal.
        boolean isMap = change.before().startsWith("{");
        if (difference.added.isEmpty() && difference.removed.isEmpty()) {
            return Clause.of("reorders %s", name);
        }
        if (difference.added.isEmpty()) {
            return Clause.of(isMap ? "no longer has %s in %s" : "removes %s from %s", lost, name);
        }
        if (difference.removed.isEmpty()) {
            return Clause.of("adds %s to %s", gained, name);
        }
        return Clause.of(isMap ? "changes %s to %s in %s" : "replaces %s with %s in %s", lost, gained, name);
    }

    private static Clause replacement(Clause name, String before, String after) {
        if (!Excerpt.ofValue(after).equals(after)) {
            return Clause.of("%s to %s", name, Excerpt.contrasted(after, before));
        }
        return before.isEmpty() ? Clause.of("%s to %s", name, after)
                : Clause.of("%s from %s to %s", name, Excerpt.ofValue(before), after);
    }

    private static boolean isCollection(String text) {
        return (text.startsWith("[") && text.endsWith("]")) || (text.startsWith("{") && text.endsWith("}"));
    }

    private static List<String> elements(String text) {
        if (text == null || !isCollection(text)) {
            return new ArrayList<>(Stream.ofNullable(text).toList());
        }
        List<String> elements = new ArrayList<>();
        int start = 1;
        int depth = 0;
        for (int i = 1; text.length() > 2 && i < text.length(); i++) {
            char next = text.charAt(i);
            boolean isSeparator = depth == 0 && next == ',';
            if (isSeparator || i == text.length() - 1) {
                elements.add(text.substring(start, i).strip());
                start = i + 1;
            }
            if ("[({".indexOf(next) >= 0) {
                depth++;
            } else if ("])}".indexOf(next) >= 0) {
                depth--;
            }
        }
        return elements;
    }
}
