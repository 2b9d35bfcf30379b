package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.search.FailureSignature;
import dev.heddle.jvm.lines.MethodLines;
import dev.heddle.loading.PlainClassLoader;
import dev.heddle.system.suite.TestFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The signatures of test failures, such as {@code AssertionError at CartTest.pays+4}. Their locations are the line
 * that threw, and the lines in the test class that led there. Line numbers are relative to the first line of their
 * method, so that edits elsewhere do not change a signature. Thread-safe.
 */
final class TestSignatures {
    private final TestClasses classes;
    private final Map<StackTraceElement, String> locations = new ConcurrentHashMap<>();

    TestSignatures(TestClasses classes) {
        this.classes = classes;
    }

    /** Returns the failure signature of a test that failed in an execution. */
    FailureSignature of(SuiteExecution execution, String test) {
        TestFailure failure = execution.failure(test);
        if (execution.excess(test) != null || failure.location().isEmpty()) {
            // Omit the location, because the watchdog stops a test at an arbitrary line.
            return new FailureSignature(failure.type(), List.of(), List.of(), List.of());
        }
        Throwable thrown = execution.progress().result(test).thrown();
        if (thrown instanceof DataRace.DataRaceError error) {
            return new FailureSignature(failure.type(), List.of(), List.of(error.race().id()), List.of());
        }
        String testClass = execution.interleaving().selection().className() + "$";
        List<String> lines = CauseChain.distinct(thrown).stream()
                .flatMap(cause -> Stream.of(cause.getStackTrace()))
                .filter(frame -> failure.isAt(frame) || (frame.getClassName() + "$").startsWith(testClass))
                .filter(frame -> frame.getLineNumber() > 0)
                .map(frame -> locations.computeIfAbsent(frame, this::location)).distinct().toList();
        return new FailureSignature(
                failure.type(), lines.isEmpty() ? List.of(failure.location()) : lines, List.of(), List.of());
    }

    private String location(StackTraceElement frame) {
        try (PlainClassLoader loader = new PlainClassLoader(classes.path())) {
            String method = frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1) + "."
                    + frame.getMethodName();
            // Compilers number lambdas and anonymous classes, so adding one renames those below it.
            return method.replaceAll("\\$\\d+", "") + "+" + (frame.getLineNumber() - MethodLines.first(frame, loader));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
