package dev.heddle.explanationfiles;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code NAME.explanation} next to a saved {@code NAME.schedule}. Tests that check such a file are tagged
 * {@code slow}. With the system property {@code explanations.renew}, they regenerate the file instead.
 */
public final class ExplanationFile {
    private static final String RENEW = "mvn test -Pchecks -Dtest.tier=slow -Dexplanations.renew";
    private static final Pattern FAILURE = Pattern.compile(
            "(?<headline>\\S+ violated\\b.*)\\R +when (?<schedule>.+) is replayed\\R\\R(?<body>(.+\\R)+)");

    private ExplanationFile() {}

    /** Asserts that the file next to a schedule contains the given lines. */
    public static void check(Path schedule, List<String> explanation) {
        Path file = schedule.resolveSibling(schedule.getFileName().toString().replace(".schedule", ".explanation"));
        String text = String.join("\n", explanation) + "\n";
        try {
            if (Boolean.getBoolean("explanations.renew")) {
                Files.writeString(file, text);
            } else if (!Files.exists(file) || !Files.readAllLines(file).equals(text.lines().toList())) {
                throw new AssertionError(
                        "the explanation differs from " + file + ":\n" + text + "regenerate it and review the diff: "
                                + RENEW);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Checks the explanation in the failure message of a test that replayed a saved schedule. */
    public static void check(AssertionError failure) {
        Matcher parts = FAILURE.matcher(failure.getMessage());
        if (!parts.find()) {
            throw new AssertionError("the test did not fail during an exact replay of a schedule", failure);
        }
        String explanation = parts.group("headline") + "\n" + parts.group("body").indent(2);
        check(Path.of(parts.group("schedule")), explanation.lines().toList());
    }
}
