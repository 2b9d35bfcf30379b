package dev.heddle.harness.support.file;

import dev.heddle.harness.support.library.ApplicationCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The file for a schedule in a directory, chosen so that no other schedule is overwritten.
 *
 * @param file an unused file name, or an existing file with the same content
 * @param kept true if the file already exists
 */
public record RegressionFile(Path file, boolean kept) {
    /** Returns the name of a failure: the simple name of the scenario's class, the invariant and the seed. */
    public static String name(String scenario, String invariant, Object seed) {
        String simple = ApplicationCode.simpleName(scenario);
        return (simple + "-" + invariant + "-" + seed).replaceAll("[^A-Za-z0-9_.-]", "-");
    }

    /** Returns the first of {@code name.schedule}, {@code name-2.schedule}, … that is unused or has this content. */
    public static RegressionFile of(Path directory, String name, String text) throws IOException {
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        for (int i = 1;; i++) {
            Path file = directory.resolve(name + (i == 1 ? "" : "-" + i) + ".schedule");
            if (!Files.exists(file)) {
                return new RegressionFile(file, false);
            } else if (Files.isRegularFile(file) && Arrays.equals(Files.readAllBytes(file), content)) {
                return new RegressionFile(file, true);
            }
        }
    }
}
