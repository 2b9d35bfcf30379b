package dev.heddle.system.suite;

import dev.heddle.harness.invariant.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The recognition of a schedule's thread problem after an edit has moved its lines or renamed its field.
 *
 * <p>A thread that waits on another line may be an idle worker. As in a search, it counts only if that thread has
 * ended in another execution, so this class remembers the executions that it has seen.
 */
final class MovedProblems {
    /** For each test and origin, the waits that were left in every execution in which these threads have ended. */
    private final Map<List<String>, Set<String>> waitsAfterEnd = new HashMap<>();

    /** Returns the problem of a finished execution that fails a check, or else one that the check may mean. */
    Optional<ThreadProblem> find(TestCheck check, TestProgress progress) {
        progress.threads().ifPresent(report -> remember(check.test(), report));
        return progress.problem(check).or(() -> progress.threadProblems().stream()
                .filter(problem -> resembles(problem, check) && !mayBeIdle(problem)).findFirst());
    }

    private void remember(String test, ThreadReport report) {
        Set<String> waits = report.waits().stream().map(wait -> wait.symptom().id()).collect(Collectors.toSet());
        for (String origin : report.ended().getOrDefault(test, Set.of())) {
            waitsAfterEnd.computeIfAbsent(List.of(test, origin), _ -> new HashSet<>(waits)).retainAll(waits);
        }
    }

    private boolean mayBeIdle(ThreadProblem problem) {
        if (problem.symptom().type() != ThreadProblem.Type.BLOCKED) {
            return false;
        }
        Set<String> waits = waitsAfterEnd.get(List.of(problem.test(), problem.origin()));
        // In a pool that shrinks, the schedule only decides which of the workers remains.
        return waits == null || waits.contains(problem.symptom().id());
    }

    private static boolean resembles(ThreadProblem problem, TestCheck check) {
        String wanted = stablePart(check.problem());
        return problem.test().equals(check.test()) && (wanted.equals(stablePart(problem.symptom().id()))
                || wanted.equals(stablePart(problem.failure().signature())));
    }

    /** Returns a symptom's id without its line numbers, and a race's without the name of its field. */
    private static String stablePart(String id) {
        boolean isRace = id.startsWith(ThreadProblem.Type.RACED.id());
        String withoutLines = Violation.withoutLines(isRace ? id.replaceFirst("\\.[^.:]+$", "") : id);
        // An extracted method adds a frame in the same file.
        return Stream.of(withoutLines.split("/")).distinct().collect(Collectors.joining("/"));
    }
}
