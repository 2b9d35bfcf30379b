package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.suite.TestFailure;
import dev.heddle.loading.MethodLines;
import dev.heddle.loading.PlainClassLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names that tell the failures of a test apart, such as {@code AssertionError at CartTest.pays+4}. A name has the
 * exception's class, the line that threw, and the lines of the test's class that led there. Lines count from the first
 * line of their method, so that edits elsewhere do not change the name. Thread-safe.
 */
final class FailureSignatures {
    private final TestClasses classes;
    private final Map<StackTraceElement, String> locations = new ConcurrentHashMap<>();

    FailureSignatures(TestClasses classes) {
        this.classes = classes;
    }

    /** Returns the signature of a test that has failed in a trial. */
    String of(Trial trial, String test) {
        TestFailure failure = trial.failures().get(test);
        if (trial.excess(test) != null || failure.place().isEmpty()) {
            // A watchdog stops a test at an arbitrary line.
            return failure.type();
        }
        Throwable thrown = trial.progress().result(test).thrown();
        if (thrown instanceof DataRace.DataRaceError error) {
            return failure.type() + " on " + error.race().id();
        }
        String testClass = trial.order().selection().className() + "$";
        List<StackTraceElement> frames = CauseChain.distinct(thrown).stream()
                .flatMap(cause -> Stream.of(cause.getStackTrace()))
                .filter(frame -> failure.isAt(frame) || (frame.getClassName() + "$").startsWith(testClass))
                .filter(frame -> frame.getLineNumber() > 0).toList();
        return failure.type() + " at " + (frames.isEmpty() ? failure.place() : frames.stream()
                .map(frame -> locations.computeIfAbsent(frame, this::location)).distinct()
                .collect(Collectors.joining(", ")));
    }

    private String location(StackTraceElement frame) {
        try (PlainClassLoader loader = new PlainClassLoader(classes.path())) {
            String method = frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1) + "."
                    + frame.getMethodName();
            // Compilers number lambdas and anonymous classes, so that a new one renames those below it.
            return method.replaceAll("\\$\\d+", "") + "+" + (frame.getLineNumber() - MethodLines.first(frame, loader));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
