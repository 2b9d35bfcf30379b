package dev.heddle.harness.world.log;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.StableText;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The calls to loggers in the current step, down to the level DEBUG. They are captured where they are made, so it does
 * not matter which logging library is used, or how it is configured.
 */
public final class LoggedCalls {
    /** The number of executions in this JVM that capture calls; see {@link StepNotes#takers}. */
    public static int capturers;

    /** The beginning of a call's last line, which names the methods that have thrown its exception. */
    public static final String THROWN_IN = "thrown in ";

    private static final int MAX_PER_STEP = 1_000;
    private static final int MAX_TEXT = 2_000;

    private final List<Call> calls = new ArrayList<>();
    private boolean isCapturing;

    /**
     * A call to a logger.
     *
     * @param location the calling line and method, such as {@code Log.java:41 (append)}
     * @param template the message without its arguments
     */
    public record Call(LogLine line, String location, String template) {}

    /** Returns the calls of the calling thread's execution, or null if it captures none. */
    public static @Nullable LoggedCalls current() {
        ApplicationLog log = ApplicationLog.current();
        return log != null && log.calls().isCapturing ? log.calls() : null;
    }

    /** Starts or stops capturing. While calls are captured, loggers claim that the level DEBUG is enabled. */
    public void capture(boolean on) {
        if (isCapturing != on) {
            synchronized (LoggedCalls.class) {
                capturers += on ? 1 : -1;
            }
        }
        isCapturing = on;
        calls.clear();
    }

    /** Adds a call, and masks the secrets in its text. */
    public void add(LogLine line, String location, String template) {
        if (calls.size() < MAX_PER_STEP) {
            String text = Excerpt.of(StableText.of(line.text()), MAX_TEXT);
            calls.add(new Call(new LogLine(line.source(), line.level(), text), location, Secrets.mask(template)));
        }
    }

    /** Returns and clears the calls of the step that just ended. */
    public List<Call> take() {
        List<Call> taken = List.copyOf(calls);
        calls.clear();
        return taken;
    }
}
