package dev.heddle.system.process;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Excerpt;
import java.util.List;

/** The text that one process has printed or logged. It may explain why the process has not come up. */
final class ProcessOutput {
    /** The length of the beginning that is always kept, and the least length of the end. */
    private static final int KEPT_CHARS = 500_000;

    private static final int RECENT_CHARS = 20_000;
    private static final int LAST_LINES = 5;
    private static final int MAX_LINE_LENGTH = 500;
    private static final String GAP = "\n… (Heddle has left out the middle of the output)\n";

    private final StringBuilder text = new StringBuilder();

    void append(String more) {
        text.append(more);
        if (text.length() > 3 * KEPT_CHARS) {
            text.replace(KEPT_CHARS, text.length() - KEPT_CHARS, GAP);
        }
    }

    String whole() {
        return Secrets.mask(text.toString());
    }

    /** Returns the end of the output, without stack frames and blank lines. */
    List<String> recentLines() {
        return text.substring(Math.max(0, text.length() - RECENT_CHARS)).lines().map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("at ") && !line.startsWith("... "))
                .map(Secrets::mask).toList();
    }

    /** Returns a clause with the last lines after a separator, or an empty string if there are none. */
    String lastLines(String separator) {
        List<String> lines = recentLines();
        List<String> last = lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()).stream()
                .map(line -> Excerpt.of(line, MAX_LINE_LENGTH)).toList();
        return last.isEmpty() ? "" : separator + "the application's last output: " + String.join(" | ", last);
    }
}
