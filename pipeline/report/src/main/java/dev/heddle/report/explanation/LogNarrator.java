package dev.heddle.report.explanation;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.log.LogLine;
import dev.heddle.harness.world.log.LoggedCalls;
import dev.heddle.harness.world.log.LoggedCalls.Call;
import dev.heddle.report.explanation.LogRecorder.Logged;
import dev.heddle.report.explanation.SystemLog.Entry;
import dev.heddle.report.explanation.SystemLog.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The comparison of a failing execution's log with that of the nearest passing one. It takes two replays. */
final class LogNarrator {
    private static final int MAX_SHOWN = 3;
    /** The number of characters by which a line is recognized in the steps, which shorten it. */
    private static final int TOLD_LENGTH = 40;
    private static final int MAX_TEXT = 200;
    private static final int MAX_TEXT_OF_ERROR = 500;

    private final FailedRun failure;
    private final Sentences sentences;
    private final int lateStep;
    private final List<String> remarks = new ArrayList<>();
    private final List<Entry> entries = new ArrayList<>();
    /** The new lines, by what they have in common. */
    private final Map<String, List<Entry>> news = new LinkedHashMap<>();

    /** @param passing the schedule of the nearest passing execution, if there is one */
    LogNarrator(FailedRun failure, Sentences sentences, Optional<Schedule> passing) {
        this.failure = failure;
        this.sentences = sentences;
        Optional<List<Logged>> verbose = verboseLog();
        List<Logged> lines = verbose.orElseGet(this::normalLog);
        Optional<Set<String>> known = passing.filter(any -> !lines.isEmpty()).flatMap(this::kindsIn);
        int end = failure.execution().end(failure.violation());
        int lastFault = IntStream.range(0, end).filter(failure.execution()::beginsFault).max().orElse(0);
        lateStep = (lastFault + end) / 2;
        for (Logged line : lines) {
            String kind = kindOf(line.call());
            // The passing execution was logged at DEBUG, so its lines would not match.
            boolean isNew =
                    verbose.isPresent() && line.step() <= end && known.filter(all -> !all.contains(kind)).isPresent();
            entries.add(isNew ? entryOf(line).asNew() : entryOf(line));
            if (isNew) {
                news.computeIfAbsent(kind, any -> new ArrayList<>()).add(entryOf(line));
            }
        }
        if (lines.size() == LogRecorder.MAX_LINES) {
            remarks.add("Only the first " + Quantity.of(lines.size(), "line") + " were kept.");
        }
    }

    private Optional<List<Logged>> verboseLog() {
        LogRecorder recorder = new LogRecorder();
        try {
            failure.repeat(recorder);
        } catch (HookError | CancellationException changed) {
            recorder.footprints.clear();
        }
        List<LogRecorder.Footprint> expected = failure.execution().footprints();
        if (recorder.footprints.stream().limit(expected.size()).toList().equals(expected)) {
            return Optional.of(recorder.lines.stream().filter(line -> line.step() < expected.size()).toList());
        }
        if (failure.requester().isInterrupted()) {
            remarks.add("The log has the normal level, because there was no time for another replay.");
        } else if (!recorder.lines.isEmpty()) {
            remarks.add("The log has the normal level, because logging at DEBUG would change this execution.");
        }
        return Optional.empty();
    }

    private List<Logged> normalLog() {
        AnnotatedExecution execution = failure.execution();
        return IntStream.range(0, execution.size()).boxed().flatMap(step -> execution.step(step).output().log().stream()
                .map(line -> new Logged(step, LogRecorder.callOf(line)))).limit(LogRecorder.MAX_LINES).toList();
    }

    private Optional<Set<String>> kindsIn(Schedule passing) {
        LogRecorder recorder = new LogRecorder();
        try {
            failure.replay(passing, recorder);
        } catch (HookError | CancellationException unfit) {
            return Optional.empty();
        }
        return Optional.of(recorder.lines.stream().map(line -> kindOf(line.call())).collect(Collectors.toSet()));
    }

    /** Returns a key that is equal for lines that differ only in their values. */
    private static String kindOf(Call call) {
        boolean isGeneric = call.template().matches("[\\W\\ds]*");
        if (call.location().isEmpty() || isGeneric) {
            return ShortForms.template(call.line().text());
        }
        return call.location();
    }

    private Entry entryOf(Logged line) {
        LogLine logged = line.call().line();
        return new Entry(originOf(line.step(), LogRecorder.nodeOf(line.call()), logged.source()), logged.level(),
                logged.text(), line.call().location(), false);
    }

    private Origin originOf(int step, String node, String source) {
        return new Origin(step + 1, Lines.timeOf(failure.execution().step(step).nanos()), node, source);
    }

    SystemLog log() {
        if (entries.isEmpty()) {
            return SystemLog.EMPTY;
        }
        AnnotatedExecution execution = failure.execution();
        Stream<Entry> faults = IntStream.range(0, execution.size())
                .filter(step -> execution.isIntervention(step) && execution.isFault(step))
                .mapToObj(step -> new Entry(originOf(step, "", "Heddle"), SystemLog.FAULT, sentences.happeningIn(step),
                        "", false));
        return new SystemLog(Stream.concat(faults, entries.stream())
                .sorted(Comparator.comparingInt(entry -> entry.origin().step())).toList(), remarks);
    }

    /**
     * Returns the sentences for the terminal, with the first line of each new kind. Most kinds only deal with a fault,
     * so problems are preferred, then the kinds that recur until the end, and then the violating nodes.
     *
     * @param steps the steps that the explanation shows. Their text is not repeated, and many leave room for one line.
     */
    List<String> words(Set<Integer> steps) {
        String told = steps.stream().map(step -> sentences.of(step).text()).collect(Collectors.joining())
                + failure.violation().detail();
        int room = steps.size() > Explanation.MAX_STEPS ? 1 : MAX_SHOWN;
        List<List<Entry>> shown = news.values().stream().filter(alike -> isWorthShowing(alike.get(0), told))
                .sorted(Comparator.comparing((List<Entry> alike) -> !alike.get(0).isImportant())
                        .thenComparing(alike -> !recursUntilEnd(alike))
                        .thenComparing(alike -> alike.stream().noneMatch(this::isOfViolatingNode)))
                .limit(room).sorted(Comparator.comparingInt(alike -> alike.get(0).origin().step())).toList();
        List<String> words = new ArrayList<>(failure.requester().isInterrupted() ? List.of() : remarks);
        if (!shown.isEmpty()) {
            words.add("The log has these lines, and the nearest passing execution has none like them:");
            shown.forEach(alike -> words.add("- " + describe(alike)));
        }
        return words;
    }

    /** Returns true if the last of some lines is in the later half of the steps since the last fault. */
    private boolean recursUntilEnd(List<Entry> alike) {
        return alike.getLast().origin().step() > lateStep;
    }

    private boolean isOfViolatingNode(Entry entry) {
        return failure.violation().nodes().contains(entry.origin().node());
    }

    private static boolean isWorthShowing(Entry entry, String told) {
        boolean isPartOfStack = entry.text().matches("(?s)\\s+(at |\\.\\.\\. ).*|\\s*");
        boolean isOfHeddle = entry.level().equals(LogLine.STACK) || entry.level().equals(LogLine.DISK);
        String beginning = Excerpt.of(excerpt(entry), TOLD_LENGTH).replace("…", "");
        boolean hasMore = entry.text().contains(LoggedCalls.THROWN_IN) || excerpt(entry).length() > MAX_TEXT;
        boolean isTold = told.contains(beginning) && !hasMore;
        return !isPartOfStack && !isOfHeddle && !isTold;
    }

    private static String describe(List<Entry> alike) {
        Entry first = alike.get(0);
        Origin origin = first.origin();
        String when = origin.time().isEmpty() ? "step " + origin.step() : origin.time();
        return when + " " + origin.node() + " " + first.level() + ": " + excerpt(first)
                + (first.location().isEmpty() ? "" : " at " + first.location())
                + first.text().lines().filter(line -> line.startsWith(LoggedCalls.THROWN_IN)).map(line -> ", " + line)
                        .collect(Collectors.joining())
                + (alike.size() > 1 ? " [+" + Quantity.of(alike.size() - 1) + " similar later]" : "");
    }

    private static String excerpt(Entry entry) {
        return Excerpt.of(ShortForms.plain(entry.text().lines().findFirst().orElse("")),
                entry.level().equals("ERROR") ? MAX_TEXT_OF_ERROR : MAX_TEXT);
    }
}
