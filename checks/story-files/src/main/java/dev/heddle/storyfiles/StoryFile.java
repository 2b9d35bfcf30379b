package dev.heddle.storyfiles;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code NAME.story} beside a saved {@code NAME.schedule}. Tests that check such a file have the tag
 * {@code story}. With the system property {@code stories.renew}, they write the file instead.
 */
public final class StoryFile {
    private static final String RENEW = "mvn test -Pchecks -Dtest.tier=story -Dstories.renew";
    private static final Pattern FAILURE = Pattern.compile(
            "(?<headline>\\S+ violated\\b.*)\\R +when (?<schedule>.+) is replayed\\R\\R(?<body>(.+\\R)+)");

    private StoryFile() {}

    /** Asserts that the file beside a schedule has the given lines. */
    public static void check(Path schedule, List<String> story) {
        Path file = schedule.resolveSibling(schedule.getFileName().toString().replace(".schedule", ".story"));
        String text = String.join("\n", story) + "\n";
        try {
            if (Boolean.getBoolean("stories.renew")) {
                Files.writeString(file, text);
            } else if (!Files.exists(file) || !Files.readAllLines(file).equals(text.lines().toList())) {
                throw new AssertionError(
                        "the story differs from " + file + ":\n" + text + "renew it and review the diff: " + RENEW);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Checks the story in the failure of a test that has replayed a saved schedule. */
    public static void check(AssertionError failure) {
        Matcher parts = FAILURE.matcher(failure.getMessage());
        if (!parts.find()) {
            throw new AssertionError("the test has not failed in the exact replay of a schedule", failure);
        }
        String story = parts.group("headline") + "\n" + parts.group("body").indent(2);
        check(Path.of(parts.group("schedule")), story.lines().toList());
    }
}
