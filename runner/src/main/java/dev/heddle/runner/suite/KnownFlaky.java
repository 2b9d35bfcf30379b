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
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The flaky tests that a team knows of, whose listed failures do not fail its build. Their file has a line with the
 * name of each test, a line for each of its failures, and the indented schedule of an order in which the test fails.
 *
 * @param entries the entries by the names of their tests
 * @param growing true if all failures of flaky tests count as known, because they are going to be listed
 */
public record KnownFlaky(Path file, SortedMap<String, Entry> entries, boolean growing) {
    public static final KnownFlaky NONE = new KnownFlaky(null, Collections.emptySortedMap(), false);

    private static final String FILE_NAME = "known-flaky.txt";
    private static final String INDENT = "    ";
    private static final String FAILURE = "  fails with ";
    private static final String HEADING = """
            # Flaky tests that do not fail the build, each with its failures and an order in which it fails.
            # Any other failure of such a test fails the build. In a location, +N counts from the method's first line.
            # Heddle reports a test as fixed once that order and further ones pass.
            """;

    /**
     * The entry of one test.
     *
     * @param failures the {@linkplain FailureSignatures signatures} of its failures
     * @param order the text of its schedule; empty if it has none
     */
    public record Entry(Set<String> failures, String order) {
        private static final Entry EMPTY = new Entry(Set.of(), "");

        private Entry with(Collection<String> more) {
            return new Entry(new TreeSet<>(Stream.concat(failures.stream(), more.stream()).toList()), order);
        }

        private String text() {
            return failures.stream().map(failure -> FAILURE + failure + "\n").collect(Collectors.joining())
                    + order.strip().indent(INDENT.length()).replaceAll("(?m)^ +$", "");
        }
    }

    /**
     * Reads the file of a corpus, which need not exist.
     *
     * @throws UsageException if the file is unreadable
     */
    public static KnownFlaky read(Path corpus, boolean growing) {
        Path file = corpus.resolve(FILE_NAME);
        SortedMap<String, Entry> entries = new TreeMap<>();
        try {
            String name = null;
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                Entry entry = name == null ? null : entries.get(name);
                if (entry != null && line.startsWith(FAILURE)) {
                    entries.put(name, entry.with(List.of(line.substring(FAILURE.length()).strip())));
                } else if (entry != null && (line.isBlank() || line.startsWith(INDENT))) {
                    entries.put(name,
                            new Entry(entry.failures, entry.order + line.replaceFirst("^" + INDENT, "") + "\n"));
                } else if (!line.isBlank() && !line.startsWith("#")) {
                    name = line.strip();
                    entries.put(name, Entry.EMPTY);
                }
            }
        } catch (IOException e) {
            throw new UsageException("cannot read " + file + ": " + FileErrors.words(e), e);
        }
        return new KnownFlaky(file, entries, growing);
    }

    private static String key(String name) {
        return name.replaceAll("\\R", " ").strip();
    }

    /** @param name {@code CLASS#TEST} */
    boolean lists(String name) {
        return entries.containsKey(key(name));
    }

    /** Returns true if the file lists a failure of a test. */
    boolean lists(String name, String signature) {
        return entries.getOrDefault(key(name), Entry.EMPTY).failures.contains(signature);
    }

    boolean hasOrder(String name) {
        return !entries.getOrDefault(key(name), Entry.EMPTY).order.isBlank();
    }

    /** @throws UsageException if a schedule is malformed */
    List<Schedule> schedules() {
        return entries.keySet().stream().filter(this::hasOrder)
                .map(name -> ScheduleFile.parse(file + ", the order of " + name,
                        entries.get(name).order.strip() + "\n"))
                .toList();
    }

    /**
     * Adds the flaky tests of a run to the file, and removes those that are fixed. Keeps the tests that have not run.
     *
     * @return a line for the user
     */
    public String update(List<TestVerdict> verdicts) {
        // Another JVM of the same build may have added its tests since this one has read the file.
        SortedMap<String, Entry> updated = read(file.toAbsolutePath().getParent(), false).entries;
        try {
            for (TestVerdict verdict : verdicts) {
                if (verdict.outcome() == TestVerdict.Kind.FIXED) {
                    updated.remove(key(verdict.name()));
                } else if (verdict.outcome() == TestVerdict.Kind.KNOWN) {
                    Path schedule = verdict.files() == null ? null : verdict.files().schedule();
                    Entry entry = updated.getOrDefault(key(verdict.name()), Entry.EMPTY)
                            .with(verdict.executions().signatures());
                    updated.put(key(verdict.name()),
                            schedule == null ? entry : new Entry(entry.failures, Files.readString(schedule)));
                }
            }
            if (updated.isEmpty() && !Files.exists(file)) {
                return "no flaky test was found, so " + file + " was not written";
            }
            StringBuilder text = new StringBuilder(HEADING);
            updated.forEach((name, entry) -> text.append("\n").append(name).append("\n").append(entry.text()));
            Files.createDirectories(file.toAbsolutePath().getParent());
            WholeFile.write(file, text.toString());
            return file + " lists " + Quantity.of(updated.size(), "flaky test") + " now; commit it";
        } catch (IOException e) {
            throw new UsageException("cannot write " + file + ": " + FileErrors.words(e), e);
        }
    }
}
