package dev.heddle.minimizer.explanation;

import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.log.Note;
import dev.heddle.harness.log.Note.Kind;
import dev.heddle.harness.run.NodeChange;
import dev.heddle.harness.schedule.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Describes the change of a value. Of a collection, it names only the elements that differ. */
final class ChangeWords {
    private ChangeWords() {}

    /** @param others the other notes of the step, which show the line that has made the change */
    static Note note(NodeChange.FieldChange change, NodeView view, List<Note> others) {
        List<String> removed = elements(change.before());
        List<String> added = elements(change.after());
        added.removeIf(removed::remove);
        String field = change.field().replaceAll(".* ", "");
        Note.Site site = others.stream()
                .filter(note -> note.kind() == Kind.WRITE && note.about().contains("." + field + "#"))
                .map(Note::site).findFirst().orElse(Note.Site.NONE);
        return new Note(Kind.CHANGE, Objects.requireNonNullElseGet(view.describeChange(change.field(), removed, added),
                () -> words(change, removed, added)), change.field(), site);
    }

    private static String words(NodeChange.FieldChange change, List<String> removed, List<String> added) {
        String name = change.field().replaceFirst("^\\w+ on \\S+ ", "");
        if (!change.replaced()) {
            return change.after() == null ? "" : "sets " + name + " to " + Excerpt.ofValue(change.after());
        } else if (!isCollection(change.before()) || !isCollection(change.after())) {
            return "changes " + name + (Excerpt.ofValue(change.after()).equals(change.after())
                    ? (change.before().isEmpty() ? "" : " from " + Excerpt.ofValue(change.before())) + " to "
                            + change.after()
                    : " to " + Excerpt.contrasted(change.after(), change.before()));
        }
        String lost = Excerpt.ofValue(String.join(", ", removed));
        String gained = Excerpt.ofValue(String.join(", ", added));
        if (added.isEmpty()) {
            return removed.isEmpty() ? "reorders " + name : "removes " + lost + " from " + name;
        }
        return removed.isEmpty() ? "adds " + gained + " to " + name
                : "replaces " + lost + " by " + gained + " in " + name;
    }

    private static boolean isCollection(String text) {
        return text.startsWith("[") && text.endsWith("]") || text.startsWith("{") && text.endsWith("}");
    }

    private static List<String> elements(String text) {
        if (text == null || !isCollection(text)) {
            return new ArrayList<>(Stream.ofNullable(text).toList());
        }
        List<String> elements = new ArrayList<>();
        int start = 1;
        int depth = 0;
        for (int i = 1; text.length() > 2 && i < text.length(); i++) {
            if (i == text.length() - 1 || depth == 0 && text.charAt(i) == ',') {
                elements.add(text.substring(start, i).strip());
                start = i + 1;
            }
            depth += "[({".indexOf(text.charAt(i)) >= 0 ? 1 : "])}".indexOf(text.charAt(i)) >= 0 ? -1 : 0;
        }
        return elements;
    }
}
