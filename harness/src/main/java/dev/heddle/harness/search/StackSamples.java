package dev.heddle.harness.search;

import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.library.SpecialCase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The stack traces sampled from one execution, grouped by simulated thread or actor. */
final class StackSamples {
    /** The package of the frames below every execution. */
    private static final String RUNNER_PACKAGE = "dev.heddle.runner.";

    private final Map<String, List<List<StackTraceElement>>> byOwner = new LinkedHashMap<>();
    private int count;

    /** @param stack the frames, innermost first */
    void add(String owner, List<StackTraceElement> stack) {
        byOwner.computeIfAbsent(owner, any -> new ArrayList<>())
                .add(stack.stream().filter(StackSamples::isUnderTest).distinct().toList());
        count++;
    }

    private static boolean isUnderTest(StackTraceElement frame) {
        return frame.getModuleName() == null && frame.getFileName() != null && frame.getLineNumber() > 0
                && !frame.getClassName().startsWith(RUNNER_PACKAGE)
                && !SpecialCase.SHARED_BY_HEDDLE.appliesTo(frame.getClassName())
                && !SpecialCase.LINKED_BY_HEDDLE.appliesTo(frame.getClassName());
    }

    /** Names the thread or actor with the most samples, and its hottest line. Requires at least one sample. */
    String describeHotSpot() {
        Map.Entry<String, List<List<StackTraceElement>>> busiest =
                Collections.max(byOwner.entrySet(), Comparator.comparingInt(owner -> owner.getValue().size()));
        List<List<StackTraceElement>> stacks = busiest.getValue();
        return "the largest share, " + 100 * stacks.size() / count + "%, went to " + busiest.getKey()
                + hottestFrame(stacks).map(frame -> ", at " + frame.getClassName() + "." + frame.getMethodName()
                        + "(" + frame.getFileName() + ":" + frame.getLineNumber() + ")").orElse("");
    }

    /**
     * Returns the innermost frame that most stacks contain, or else the most frequent frame. Frames of Scala, the actor
     * library and the test framework count only if most stacks contain nothing else.
     */
    private static Optional<StackTraceElement> hottestFrame(List<List<StackTraceElement>> stacks) {
        int majority = stacks.size() / 2 + 1;
        List<List<StackTraceElement>> ofApplication = stacks.stream()
                .map(stack -> stack.stream().filter(frame -> ApplicationCode.contains(frame.getClassName())).toList())
                .filter(stack -> !stack.isEmpty()).toList();
        Map<StackTraceElement, Integer> counts = new LinkedHashMap<>();
        Map<StackTraceElement, Integer> depths = new LinkedHashMap<>();
        List<List<StackTraceElement>> counted = ofApplication.size() >= majority ? ofApplication : stacks;
        for (List<StackTraceElement> stack : counted) {
            for (int i = 0; i < stack.size(); i++) {
                counts.merge(stack.get(i), 1, Integer::sum);
                depths.merge(stack.get(i), stack.size() - i, Math::max);
            }
        }
        return counts.keySet().stream()
                .max(Comparator
                        .comparingInt((StackTraceElement frame) -> Math.min(majority, counts.getOrDefault(frame, 0)))
                        .thenComparingInt(depths::get));
    }
}
