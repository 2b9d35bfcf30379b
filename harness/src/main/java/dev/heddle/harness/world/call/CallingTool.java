package dev.heddle.harness.world.call;

import dev.heddle.harness.support.library.SpecialCase;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The kinds of library whose calls say little about the application. */
public enum CallingTool {
    NONE,
    LOGGER,
    MIGRATION;

    /** The classes seen so far. An idle service polls with the same deep stacks many times a second. */
    private static final Map<String, CallingTool> BY_CLASS = new ConcurrentHashMap<>();

    /**
     * Returns the tool on a stack. A logger counts only below the application's innermost frame, because it also calls
     * the application to format a value.
     *
     * @param stack all frames, innermost first
     * @param libraryFrames the number of frames before the application's first
     */
    public static CallingTool on(List<StackTraceElement> stack, int libraryFrames) {
        if (contains(stack.subList(0, libraryFrames), LOGGER)) {
            return LOGGER;
        }
        return contains(stack, MIGRATION) ? MIGRATION : NONE;
    }

    private static boolean contains(List<StackTraceElement> frames, CallingTool tool) {
        return frames.stream()
                .anyMatch(frame -> BY_CLASS.computeIfAbsent(frame.getClassName(), CallingTool::of) == tool);
    }

    private static CallingTool of(String className) {
        if (SpecialCase.LOGGER.appliesTo(className)) {
            return LOGGER;
        }
        return SpecialCase.MIGRATION_TOOL.appliesTo(className) ? MIGRATION : NONE;
    }
}
