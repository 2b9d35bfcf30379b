package dev.heddle.runner.save;

import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.save.AcceptedFailures.Entry;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parser for one file of {@link AcceptedFailures}. A line is recognized by its words. Indentation only shows where a
 * schedule ends.
 */
final class AcceptedFailuresParser {
    private static final Pattern FAILURE = Pattern.compile("(?s)fails\\h++with\\h++(.+)");
    /** Matches a class name with an optional comment. The name of a test may contain anything after its class. */
    private static final Pattern CLASS_NAME = Pattern.compile("(?s)(all\\s++tests|[^\\s#]++)(?:\\s++#.*)?");
    /** Matches a name that cannot be a signature, as the id of a property is not capitalized like a class. */
    private static final Pattern EVIDENT_NAME =
            Pattern.compile("(?s)(all\\s++tests|([^\\s#]*\\.)?\\p{Lu}[^\\s#.-]*+)(\\s*+#.*)?");
    private static final Pattern BLANKS = Pattern.compile("\\s+");
    /** Matches indentation, which has no-break spaces if it was copied from a web page. */
    private static final Pattern INDENT = Pattern.compile("^\\h*+");
    private static final int TAB_WIDTH = 4;

    private final String file;
    private final SortedMap<String, Set<String>> failures = new TreeMap<>();
    private final Map<String, StringBuilder> schedules = new TreeMap<>();
    /** The name of the current entry; empty before the first one. */
    private String name = "";
    private int indentOfName;
    private int number;

    private AcceptedFailuresParser(String file) {
        this.file = file;
    }

    /** @throws UsageException if a line is malformed */
    static SortedMap<String, Entry> parse(String text, String file) {
        AcceptedFailuresParser parser = new AcceptedFailuresParser(file);
        text.lines().forEach(parser::read);
        SortedMap<String, Entry> entries = new TreeMap<>();
        parser.failures.forEach((name, signatures) -> entries.put(name,
                new Entry(signatures, parser.schedules.getOrDefault(name, new StringBuilder()).toString())));
        return entries;
    }

    private void read(String written) {
        number++;
        String line = INDENT.matcher(written).replaceFirst(indent -> indent.group().replaceAll("[^\t]", " "));
        String words = line.strip();
        Matcher failure = FAILURE.matcher(words);
        StringBuilder schedule = schedules.get(name);
        boolean isInEntry = !name.isEmpty() && indentOf(line) > indentOfName;
        if (words.startsWith(AcceptingLine.START)) {
            AcceptingLine accepting = AcceptingLine.parse(words).orElseThrow(() -> error("expected "
                    + new AcceptingLine("NAME", "SIGNATURE") + "; copy the whole line that Heddle has printed"));
            signaturesOf(accepting.subject()).add(accepting.signature());
        } else if (failure.matches()) {
            addFailure(failure.group(1));
        } else if (schedule != null && (isInEntry || words.isEmpty())) {
            schedule.append(line.stripLeading()).append('\n');
        } else if (ScheduleFormat.isSchedule(words)) {
            beginSchedule(words, isInEntry);
        } else if (!words.isEmpty() && !words.startsWith("#")) {
            beginEntry(line, isInEntry);
        }
    }

    /** Adds a signature. Heddle never puts a tab or two spaces into one. */
    private void addFailure(String signature) {
        if (name.isEmpty()) {
            throw error("this failure belongs to no test or scenario; put a line with its name above it");
        }
        signaturesOf(name).add(BLANKS.matcher(signature).replaceAll(" "));
    }

    private void beginSchedule(String firstLine, boolean isInEntry) {
        if (!isInEntry) {
            throw error("this schedule belongs to no test; indent its lines, below the name of the test");
        }
        schedules.put(name, new StringBuilder(firstLine).append('\n'));
    }

    private void beginEntry(String line, boolean isInEntry) {
        String words = line.strip();
        if (isInEntry && !EVIDENT_NAME.matcher(words).matches()) {
            throw error("expected 'fails with SIGNATURE', but found '" + Excerpt.ofValue(words)
                    + "'; correct the line, remove the indentation of a name, or begin a comment with '#'");
        }
        Matcher className = CLASS_NAME.matcher(words);
        name = className.matches() ? BLANKS.matcher(className.group(1)).replaceAll(" ") : words;
        indentOfName = indentOf(line);
        // After a Git merge, a name may appear twice. Keep all its signatures and its last schedule.
        failures.putIfAbsent(name, new TreeSet<>());
        schedules.remove(name);
    }

    private Set<String> signaturesOf(String subject) {
        return failures.computeIfAbsent(subject, first -> new TreeSet<>());
    }

    private static int indentOf(String line) {
        return line.chars().takeWhile(Character::isWhitespace).map(blank -> blank == '\t' ? TAB_WIDTH : 1).sum();
    }

    private UsageException error(String reason) {
        return new UsageException(file + ":" + number + ": " + reason);
    }
}
