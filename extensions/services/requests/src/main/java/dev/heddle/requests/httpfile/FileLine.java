package dev.heddle.requests.httpfile;

import dev.heddle.harness.support.text.Excerpt;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A line of a request file, or of a file that it refers to.
 *
 * @param number the 1-based line number
 */
record FileLine(String file, int number, String text) {
    private static final int MAX_QUOTED = 60;

    static List<FileLine> split(String file, String text) {
        List<String> lines = text.lines().toList();
        return IntStream.range(0, lines.size()).mapToObj(i -> new FileLine(file, i + 1, lines.get(i))).toList();
    }

    FileLine withText(String other) {
        return new FileLine(file, number, other);
    }

    /** Returns the beginning of the text in quotes, with its secrets masked. */
    String quoted() {
        return "'" + Excerpt.of(text.strip(), MAX_QUOTED) + "'";
    }

    IllegalArgumentException error(String problem, String fix) {
        return new IllegalArgumentException(file + ":" + number + ": " + problem + "; " + fix);
    }
}
