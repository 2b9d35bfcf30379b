package dev.heddle.runner.save;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The line that accepts one finding, such as {@code .accepts("known defect long-pause") // com.example.Billing}. It is
 * valid both in a scenario's Java or Scala source and in the file of {@link AcceptedFailures}.
 *
 * @param subject the name of the scenario or test
 */
public record AcceptingLine(String subject, String signature) {

    /** The beginning of each such line. */
    static final String START = ".accepts(";

    private static final Pattern LINE =
            Pattern.compile("(?s)\\.accepts\\(\\s*\"((?:[^\"\\\\]++|\\\\[\"\\\\])*+)\"\\s*\\);?\\s*//(.+)");

    /** Returns the sentence that introduces such lines for a scenario, given a noun phrase for the findings. */
    public static String advice(String finding) {
        return "to accept " + finding + ", add its line to the scenario or to " + AcceptedFailures.FILE_NAME + ":";
    }

    /** Returns the line's parts, or nothing if it has another form. */
    static Optional<AcceptingLine> parse(String line) {
        Matcher parts = LINE.matcher(line.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(new AcceptingLine(parts.group(2).strip(), parts.group(1).translateEscapes()));
    }

    @Override
    public String toString() {
        String literal = signature.replace("\\", "\\\\").replace("\"", "\\\"");
        return START + '"' + literal + "\") // " + AcceptedFailures.key(subject);
    }
}
