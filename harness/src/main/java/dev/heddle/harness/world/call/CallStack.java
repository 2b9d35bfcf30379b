package dev.heddle.harness.world.call;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The application's part of a caller's stack, innermost first. Repeated frames are left out, so that recursion adds
 * nothing.
 *
 * @param methods names such as {@code Bank.add}
 * @param locations source locations such as {@code Bank.java:12}
 * @param callee the name of the library method that the innermost frame calls
 * @param tool the tool on whose behalf the call is made
 */
public record CallStack(List<String> methods, List<String> locations, String callee, CallingTool tool) {

    /** The stack of a call that a library makes by itself. */
    public static final CallStack EMPTY = new CallStack(List.of(), List.of(), "", CallingTool.NONE);

    private static final int MAX_METHODS = 5;
    /** The parts that Java and Scala compilers add to the names of lambdas and anonymous classes. */
    private static final Pattern GENERATED =
            Pattern.compile("lambda\\$|\\$+anonfun\\$|\\$+anon\\b|\\$adapted|\\$[0-9][0-9a-f]*|\\$$");

    /** Returns the stack with the given application frames. A lambda counts as the method that contains it. */
    public static CallStack of(List<StackTraceElement> frames, String callee, CallingTool tool) {
        return new CallStack(frames.stream().map(CallStack::methodOf).distinct().limit(MAX_METHODS).toList(),
                frames.stream().map(frame -> frame.getFileName() + ":" + frame.getLineNumber()).distinct().toList(),
                callee, tool);
    }

    /** Returns the name of a frame's method, such as {@code Bank.add}. */
    public static String methodOf(StackTraceElement frame) {
        String type = frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1);
        return asWritten(type) + "." + asWritten(frame.getMethodName());
    }

    private static String asWritten(String name) {
        return GENERATED.matcher(name).replaceAll("").replace(' ', '_').replace(',', '_');
    }

    /** Returns the innermost source location, or an empty string. */
    String location() {
        return locations.isEmpty() ? "" : locations.get(0);
    }
}
