package dev.heddle.minimizer.explanation;

import dev.heddle.harness.schedule.Excerpt;
import java.util.ArrayList;
import java.util.List;

/**
 * A new value of a node's field, or of something that a property reads.
 *
 * @param step the index of the step, from 0
 * @param node the node whose field has changed; empty for a value that a property reads
 * @param before null if there was no value
 */
record Change(int step, String node, String name, String before, String after) {

    /** Merges this change with a later change of the same field. */
    Change then(Change later) {
        return new Change(later.step, node, name, before, later.after);
    }

    /** Returns the difference in words. For lists, names only the elements that differ. */
    String words() {
        if (!isList(after) || before != null && !isList(before)) {
            return before == null ? Excerpt.ofValue(after) : Excerpt.ofChange(before, after);
        }
        List<String> removed = elements(before);
        elements(after).forEach(removed::remove);
        List<String> parts = new ArrayList<>();
        for (String element : added()) {
            String old = removed.stream().filter(one -> firstWord(one).equals(firstWord(element))).findFirst()
                    .orElse(null);
            parts.add(removed.remove(old) ? transition(old, element) : "+ " + element);
        }
        removed.forEach(element -> parts.add("- " + element));
        return String.join(", ", parts);
    }

    /** Returns the elements that a list has gained; nothing for other values. */
    List<String> added() {
        List<String> added = new ArrayList<>(isList(after) ? elements(after) : List.of());
        if (before != null && isList(before)) {
            elements(before).forEach(added::remove);
        }
        return added;
    }

    private static boolean isList(String text) {
        return text.startsWith("[") && text.endsWith("]");
    }

    /** Returns the change of an element, such as {@code n1 Up -> Leaving} or {@code n1 is unreachable}. */
    private static String transition(String before, String after) {
        if (after.startsWith(before + " ")) {
            return firstWord(after) + " is" + after.substring(before.length());
        }
        return before.startsWith(after + " ")
                ? firstWord(after) + " is no longer" + before.substring(after.length())
                : before + " -> " + after.replaceFirst("^\\S+ ", "");
    }

    private static String firstWord(String text) {
        return text.split(" ")[0];
    }

    private static List<String> elements(String list) {
        List<String> elements = new ArrayList<>();
        int start = 1;
        int depth = 0;
        for (int i = 1; list != null && list.length() > 2 && i < list.length(); i++) {
            if (i == list.length() - 1 || depth == 0 && list.charAt(i) == ',') {
                elements.add(list.substring(start, i).strip());
                start = i + 1;
            }
            depth += "[({".indexOf(list.charAt(i)) >= 0 ? 1 : "])}".indexOf(list.charAt(i)) >= 0 ? -1 : 0;
        }
        return elements;
    }
}
