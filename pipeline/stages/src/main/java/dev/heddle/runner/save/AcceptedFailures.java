package dev.heddle.runner.save;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.FailureSignature;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.InputText;
import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Known failures that do not fail the build. The file contains a line with the name of each test
 * or scenario, and a line for each of its failure signatures. A test's entry also includes an indented schedule in
 * which it fails. An {@link AcceptingLine} may stand anywhere.
 *
 * @param entries the entries by test or scenario name
 * @param growing true if all violations and flaky tests are accepted, because they are about to be added to the file
 */
public record AcceptedFailures(@Nullable Path file, SortedMap<String, Entry> entries, boolean growing) {
    public static final AcceptedFailures NONE = new AcceptedFailures(null, Collections.emptySortedMap(), false);

    /** The default file name, in the regression schedule directory. */
    public static final String FILE_NAME = "accepted-failures.txt";

    /** The name of the entry that applies to each existing test. */
    public static final String ALL_TESTS = "all tests";

    private static final int MAX_MEBIBYTES = 256;
    private static final String INDENT = "    ";
    private static final String FAILURE = "  fails with ";
    private static final Pattern LAST_LINE_BREAKS = Pattern.compile("(?<![\\r\\n])[\\r\\n]++\\z");
    private static final String HEADING = """
            # Tests and scenarios whose listed failures do not fail the build. Any other failure still does.
            # In a source location, +N counts from the method's first line.
            # Heddle reports a test as fixed once its listed schedule and further ones pass.
            """;

    /**
     * The entry for one test or scenario.
     *
     * @param failures the {@linkplain FailureSignature signatures} of its failures
     * @param schedule the text of its schedule; empty if it has none
     */
    public record Entry(Set<String> failures, String schedule) {
        private static final Entry EMPTY = new Entry(Set.of(), "");

        private Entry with(Collection<String> more) {
            return new Entry(new TreeSet<>(Stream.concat(failures.stream(), more.stream()).toList()), schedule);
        }

        private String text() {
            return failures.stream().map(failure -> FAILURE + failure + "\n").collect(Collectors.joining())
                    + LAST_LINE_BREAKS.matcher(schedule).replaceFirst("").indent(INDENT.length())
                            .replaceAll("(?m)^ +$", "");
        }
    }

    /**
     * Reads a file, which need not exist.
     *
     * @throws UsageException if the file is unreadable or malformed
     */
    public static AcceptedFailures read(Path file, boolean growing) {
        try {
            String text = Files.exists(file) ? InputText.read(file, MAX_MEBIBYTES) : "";
            return new AcceptedFailures(file, AcceptedFailuresParser.parse(text, file.toString()), growing);
        } catch (IOException e) {
            throw new UsageException(FileErrors.reading(file, e), e);
        }
    }

    static String key(String name) {
        return name.replaceAll("\\R", " ").strip();
    }

    /** @param name {@code CLASS#TEST} */
    public boolean lists(String name) {
        return entries.containsKey(key(name));
    }

    /** Returns the listed failure signatures of a test or a scenario. */
    public Set<String> signatures(String name) {
        return entries.getOrDefault(key(name), Entry.EMPTY).failures;
    }

    /** Returns the signatures that are listed for an existing test, or for all of them. */
    public Set<String> signaturesOfTest(String name) {
        return entries.getOrDefault(ALL_TESTS, Entry.EMPTY).with(signatures(name)).failures;
    }

    /** Returns this list for the replay of another schedule: without its own schedules, and not growing. */
    public AcceptedFailures forReplay() {
        SortedMap<String, Entry> bare = new TreeMap<>(entries);
        bare.replaceAll((name, entry) -> new Entry(entry.failures, ""));
        return new AcceptedFailures(file, bare, false);
    }

    /** Returns the signatures that are listed for a scenario, and those that the scenario itself accepts. */
    public Set<String> signatures(ResolvedTarget scenario) {
        return entries.getOrDefault(key(scenario.header().target()), Entry.EMPTY)
                .with(scenario.target().accepted()).failures;
    }

    public boolean hasSchedule(String name) {
        return !entries.getOrDefault(key(name), Entry.EMPTY).schedule.isBlank();
    }

    /** @throws UsageException if a schedule is malformed */
    public List<Schedule> schedules() {
        return entries.entrySet().stream().filter(entry -> hasSchedule(entry.getKey()))
                .map(entry -> ScheduleFile.parse(file + ", the schedule of " + entry.getKey(),
                        entry.getValue().schedule + "\n"))
                .toList();
    }

    /**
     * Adds the accepted failures of a run to the file, and removes the tests that are fixed. Keeps all other entries.
     *
     * @param locked a build directory that is locked to keep the build's other JVMs from updating the file at the same
     *     time
     * @return a message for the user
     */
    public String update(List<TestVerdict> verdicts, Path locked) {
        return DirectoryLock.during(locked, () -> update(verdicts));
    }

    /** Returns an entry with what a run has accepted. The questions about a test outlast the fix of its failures. */
    private static Entry updated(Entry entry, TestVerdict verdict) throws IOException {
        Set<String> seen = new TreeSet<>(verdict.executions().signatures());
        seen.removeAll(races(verdict));
        if (verdict.status() == Status.KNOWN) {
            Path schedule = verdict.files() == null ? null : verdict.files().schedule();
            return new Entry(entry.failures, schedule == null ? entry.schedule : Files.readString(schedule)).with(seen);
        }
        Entry kept = verdict.status() == Status.FIXED ? Entry.EMPTY.with(questions(entry.failures)) : entry;
        return kept.with(questions(seen));
    }

    private static List<String> races(TestVerdict verdict) {
        return verdict.executions().signatures().stream().filter(TestVerdict.Warning::isRace).toList();
    }

    private static List<String> questions(Set<String> signatures) {
        return signatures.stream().filter(TestVerdict.Warning::isQuestion).toList();
    }

    private String update(List<TestVerdict> verdicts) {
        Objects.requireNonNull(file, "there is no file to update");
        // Another JVM in the same build may have added its tests since this one read the file.
        SortedMap<String, Entry> updated = read(file, false).entries;
        try {
            for (TestVerdict verdict : verdicts) {
                Entry entry = updated(updated.getOrDefault(key(verdict.name()), Entry.EMPTY), verdict);
                updated.put(key(verdict.name()), entry);
                updated.put(ALL_TESTS, updated.getOrDefault(ALL_TESTS, Entry.EMPTY).with(races(verdict)));
            }
            updated.values().removeIf(Entry.EMPTY::equals);
            if (updated.isEmpty() && !Files.exists(file)) {
                return "there are no failures to accept, so " + file + " was not written";
            }
            Files.createDirectories(file.toAbsolutePath().getParent());
            WholeFile.write(file, text(updated));
            long count = updated.values().stream().mapToLong(entry -> entry.failures.size()).sum();
            return file + " now lists " + Quantity.of(count, "accepted failure") + "; commit the file";
        } catch (IOException e) {
            throw new UsageException("cannot write " + file + ": " + FileErrors.words(e), e);
        }
    }

    /** Returns the contents of a file with these entries. */
    static String text(SortedMap<String, Entry> entries) {
        StringBuilder text = new StringBuilder(HEADING);
        entries.forEach((name, entry) -> text.append("\n").append(name).append("\n").append(entry.text()));
        return text.toString();
    }
}
