package dev.heddle.runner.suite;

import dev.heddle.harness.fuzz.FileErrors;
import dev.heddle.harness.fuzz.WholeFile;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.schedule.ScheduleFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The flaky tests that a team knows of, which do not fail its build. Their file has a line with the name of each test,
 * followed by the indented schedule of an order in which the test fails.
 *
 * @param orders the text of each test's schedule by the test's name; empty if the test was listed by hand
 * @param growing true if all flaky tests of this run count as known, because they are going to be listed
 */
public record KnownFlaky(Path file, SortedMap<String, String> orders, boolean growing) {
    public static final KnownFlaky NONE = new KnownFlaky(null, Collections.emptySortedMap(), false);

    private static final String FILE_NAME = "known-flaky.txt";
    private static final String INDENT = "    ";
    private static final String HEADING = """
            # Flaky tests that do not fail the build, each with an order in which it fails.
            # Heddle reports a test as fixed once that order and further ones pass.
            """;

    /**
     * Reads the file of a corpus, which need not exist.
     *
     * @throws UsageException if the file is unreadable
     */
    public static KnownFlaky read(Path corpus, boolean growing) {
        Path file = corpus.resolve(FILE_NAME);
        SortedMap<String, String> orders = new TreeMap<>();
        try {
            String name = null;
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                if (name != null && (line.isBlank() || line.startsWith(INDENT))) {
                    orders.merge(name, line.replaceFirst("^" + INDENT, "") + "\n", String::concat);
                } else if (!line.isBlank() && !line.startsWith("#")) {
                    name = line.strip();
                    orders.put(name, "");
                }
            }
        } catch (IOException e) {
            throw new UsageException("cannot read " + file + ": " + FileErrors.words(e), e);
        }
        orders.replaceAll((name, text) -> text.strip());
        return new KnownFlaky(file, orders, growing);
    }

    private static String key(String name) {
        return name.replaceAll("\\R", " ").strip();
    }

    /** @param name {@code CLASS#TEST} */
    boolean lists(String name) {
        return orders.containsKey(key(name));
    }

    boolean hasOrder(String name) {
        return !orders.getOrDefault(key(name), "").isEmpty();
    }

    /** @throws UsageException if a schedule is malformed */
    List<Schedule> schedules() {
        List<Schedule> schedules = new ArrayList<>();
        orders.forEach((name, text) -> {
            if (!text.isEmpty()) {
                schedules.add(ScheduleFile.parse(file + ", the order of " + name, text + "\n"));
            }
        });
        return schedules;
    }

    /**
     * Adds the flaky tests of a run to the file, and removes those that are fixed. Keeps the tests that have not run.
     *
     * @return a line for the user
     */
    public String update(List<TestVerdict> verdicts) {
        // Another JVM of the same build may have added its tests since this one has read the file.
        SortedMap<String, String> updated = read(file.toAbsolutePath().getParent(), false).orders;
        try {
            for (TestVerdict verdict : verdicts) {
                if (verdict.outcome() == TestVerdict.Kind.FIXED) {
                    updated.remove(key(verdict.name()));
                } else if (verdict.outcome() == TestVerdict.Kind.KNOWN) {
                    Path schedule = verdict.files() == null ? null : verdict.files().schedule();
                    String earlier = updated.getOrDefault(key(verdict.name()), "");
                    updated.put(key(verdict.name()), schedule == null ? earlier : Files.readString(schedule).strip());
                }
            }
            if (updated.isEmpty() && !Files.exists(file)) {
                return "no flaky test was found, so " + file + " was not written";
            }
            StringBuilder text = new StringBuilder(HEADING);
            updated.forEach((name, order) -> text.append("\n").append(name).append("\n")
                    .append(order.indent(INDENT.length()).replaceAll("(?m)^ +$", "")));
            Files.createDirectories(file.toAbsolutePath().getParent());
            WholeFile.write(file, text.toString());
            return file + " lists " + Quantity.of(updated.size(), "flaky test") + " now; commit it";
        } catch (IOException e) {
            throw new UsageException("cannot write " + file + ": " + FileErrors.words(e), e);
        }
    }
}
