package dev.heddle.harness.world.log;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.StableText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The lines that the application logs and prints in a step. They are kept only while an execution is recorded. */
public final class ApplicationLog {
    private static final int MAX_LINES = 1_000;
    private static final int MAX_TEXT = 10_000;
    private static final Pattern LEVEL =
            Pattern.compile("\\b(?:(?<error>ERROR|SEVERE|FATAL)|WARN|WARNING|INFO|DEBUG)\\b");
    private static final Pattern EXCEPTION = Pattern.compile("\\w\\.[A-Z]\\w*(Exception|Error)\\b");

    private static final Pattern ERROR_WORD =
            Pattern.compile("(?i)\\b(error|fatal|failed|usage):|\\b(failed to|cannot|could not|unable to)\\b");

    /** Matches a notice of SLF4J about its own backend, without which an application still runs. */
    private static final Pattern LOGGER_NOTICE = Pattern.compile("SLF4J(\\(\\w\\))?: ");

    private static volatile Supplier<ApplicationLog> ofThread = () -> null;

    private final List<LogLine> lines = new ArrayList<>();
    private final StringBuilder unfinished = new StringBuilder();
    private final StepNotes notes = new StepNotes();
    private final LoggedCalls calls = new LoggedCalls();
    private HeapInspector heap = HeapInspector.NONE;
    private Supplier<?> source = () -> null;
    private Consumer<String> onOutput = text -> {};
    private Consumer<String> onError = line -> {};
    private Consumer<String> onException = text -> {};
    private boolean recording;

    /** Sets the function that implements {@link #current}. */
    public static void locateBy(Supplier<ApplicationLog> function) {
        ofThread = function;
    }

    /** Returns the log of the calling thread, or null if the thread is not running application code. */
    public static @Nullable ApplicationLog current() {
        return ofThread.get();
    }

    /** Sets the function that returns the running actor. */
    public void source(Supplier<?> running) {
        source = running;
    }

    /** Sets the listener for printed text and for logged errors and warnings, even if no lines are recorded. */
    public void onOutput(Consumer<String> listener) {
        onOutput = listener;
    }

    /** Sets the listener for errors that the application logs or prints, even if no lines are recorded. */
    public void onError(Consumer<String> listener) {
        onError = listener;
    }

    /** Sets the listener for logged or printed text that names an exception, even if no lines are recorded. */
    public void onException(Consumer<String> listener) {
        onException = listener;
    }

    /** Starts or stops recording lines. */
    public void record(boolean on) {
        recording = on;
        notes.begin(false, "");
        calls.capture(false);
        clear();
    }

    /** Returns false if lines are ignored, so that their text need not be created. */
    public boolean recording() {
        return recording;
    }

    public void nextStep() {
        if (recording) {
            clear();
        }
    }

    private void clear() {
        lines.clear();
        unfinished.setLength(0);
    }

    /** @param cause an exception that was logged, or null */
    public void add(String level, String text, @Nullable Throwable cause) {
        String line = cause == null ? text : text + ": " + StableText.of((Object) cause);
        if (level.equals("ERROR") || level.equals("WARN")) {
            onOutput.accept(line + "\n");
        }
        if (level.equals("ERROR")) {
            onError.accept(line);
        }
        if (level.equals("ERROR") || level.equals("WARN")) {
            reportException(line);
        }
        addFrom(source.get(), level, line);
    }

    private void reportException(String text) {
        boolean mayNameOne = text.contains("Exception") || text.contains("Error");
        if (mayNameOne && !text.startsWith("\tat ")) {
            onException.accept(text);
        }
    }

    /** @param actor the source of the line, whose string form is its name, or null for the system */
    public void addFrom(@Nullable Object actor, String level, String text) {
        if (recording && lines.size() < MAX_LINES) {
            String stable = Secrets.mask(StableText.of(text));
            notes.add(level.equals(LogLine.DISK) ? Note.Kind.LOSS : Note.Kind.LOG, Clause.value(stable), level);
            lines.add(new LogLine(actor == null ? "system" : actor.toString(), level, stable.length() <= MAX_TEXT
                    ? stable
                    : stable.substring(0, MAX_TEXT) + "… (length " + stable.length() + ")"));
        }
    }

    /** Accepts text that the application wrote to a standard stream. The level is OUT or ERR. */
    void printed(String level, String text) {
        onOutput.accept(text);
        if (isError(level, text)) {
            onError.accept(text);
        }
        reportException(text);
        print(level, text);
    }

    /** Classifies the text by the level that a logging library printed, or by keywords if there is none. */
    private static boolean isError(String stream, String text) {
        if (LOGGER_NOTICE.matcher(text).lookingAt()) {
            return false;
        }
        Matcher level = LEVEL.matcher(text);
        if (level.find()) {
            return level.group("error") != null;
        }
        if (EXCEPTION.matcher(text).find()) {
            return true;
        }
        return stream.equals("ERR") && ERROR_WORD.matcher(text).find();
    }

    /** Adds printed text, line by line. Breaks a line that grows too long. */
    public void print(String level, String text) {
        if (recording) {
            unfinished.append(text);
            for (int end = unfinished.indexOf("\n"); end >= 0; end = unfinished.indexOf("\n")) {
                add(level, unfinished.substring(0, end).stripTrailing(), null);
                unfinished.delete(0, end + 1);
            }
            if (unfinished.length() >= MAX_TEXT) {
                print(level, "\n");
            }
        }
    }

    /** Returns the lines of the current step. */
    public List<LogLine> lines() {
        if (!unfinished.isEmpty()) {
            print("OUT", "\n");
        }
        return List.copyOf(lines);
    }

    public StepNotes notes() {
        return notes;
    }

    public LoggedCalls calls() {
        return calls;
    }

    public HeapInspector heap() {
        return heap;
    }

    public void heap(HeapInspector inspector) {
        heap = inspector;
    }
}
