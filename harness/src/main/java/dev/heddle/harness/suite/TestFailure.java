package dev.heddle.harness.suite;

import dev.heddle.harness.invariant.UnreadableException;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.StableText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The exception of a failed test, as text.
 *
 * @param type the simple name of the exception's class
 * @param message the exception's message in one line, or an empty text
 * @param place the innermost line of the user's code, or an empty text
 * @param stack the stack trace, without the frames of Heddle
 */
public record TestFailure(String type, String message, String place, List<String> stack) {
    /** The id of the invariant that a failed test violates. */
    public static final String INVARIANT = "test-passes";

    private static final int MAX_MESSAGE = 300;
    private static final int MAX_FRAMES = 25;

    public TestFailure {
        stack = List.copyOf(stack);
    }

    /**
     * @param thrown null if the framework has reported no exception
     * @param places returns the innermost line of the user's code in a stack
     */
    static TestFailure of(Throwable thrown, Function<StackTraceElement[], String> places) {
        if (thrown == null) {
            return new TestFailure("failure", "", "", List.of());
        }
        Throwable readable = UnreadableException.unlessReadable(thrown);
        String message = StableText.of(Objects.toString(readable.getMessage(), "")).strip().replaceAll("\\s+", " ");
        List<String> stack = new ArrayList<>();
        String place = "";
        for (Throwable cause = readable; cause != null && stack.size() < 4 * MAX_FRAMES; cause = cause.getCause()) {
            place = place.isEmpty() ? places.apply(cause.getStackTrace()) : place;
            stack.add((cause == readable ? "" : "caused by ") + cause);
            Stream.of(cause.getStackTrace()).filter(frame -> !frame.getClassName().startsWith("dev.heddle.jvm."))
                    .limit(MAX_FRAMES)
                    .forEach(frame -> stack.add("  at " + frame.getClassName() + "." + frame.getMethodName()
                            + "(" + frame.getFileName() + ":" + frame.getLineNumber() + ")"));
        }
        return new TestFailure(readable.getClass().getSimpleName(),
                shortened(message), place, stack);
    }

    /** Cuts the middle out of a long message, because some frameworks put the values at its end. */
    private static String shortened(String message) {
        return message.length() <= MAX_MESSAGE
                ? message
                : message.substring(0, MAX_MESSAGE / 2) + " … " + message.substring(message.length() - MAX_MESSAGE / 2);
    }

    /** Returns the type and the message. */
    public String text() {
        return message.isEmpty() ? type : type + ": " + message;
    }

    /** Returns the failure as a violation. Failures of the same type at the same line have the same shape. */
    public Violation violation() {
        return new Violation(INVARIANT, List.of(), place.isEmpty() ? type : type + "@" + place,
                text() + (place.isEmpty() ? "" : " (at " + place + ")"));
    }
}
