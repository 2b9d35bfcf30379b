package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.search.FailureSignature;
import dev.heddle.jvm.lines.MethodLines;
import dev.heddle.loading.PlainClassLoader;
import dev.heddle.system.suite.Symptom;
import dev.heddle.system.suite.TestFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The signatures of test failures, such as {@code AssertionError at CartTest.pays+4}. Their locations are the line
 * that threw, and the lines in the test class that led there. Line numbers are relative to the first line of their
 * method, so that edits elsewhere do not change a signature. Thread-safe.
 */
final class TestSignatures {
    private final TestClasses classes;
    private final Map<StackTraceElement, String> locations = new ConcurrentHashMap<>();
    private final Map<StackTraceElement, String> enclosedLocations = new ConcurrentHashMap<>();

    TestSignatures(TestClasses classes) {
        this.classes = classes;
    }

    /** Returns the failure signature of a test, or of another check, that failed in an execution. */
    FailureSignature of(SuiteExecution execution, String test) {
        Optional<Symptom> symptom = execution.symptom(test);
        if (symptom.isPresent()) {
            // A thread's code is often a lambda, which only its place in the test tells from the others.
            List<String> lines = symptom.get().frames().stream()
                    .map(frame -> enclosedLocations.computeIfAbsent(frame, this::enclosedLocation)).distinct().toList();
            return new FailureSignature(symptom.get().kind(), lines, List.of(), List.of());
        }
        TestFailure failure = execution.failure(test);
        if (execution.excess(test) != null || failure.location().isEmpty()) {
            // Omit the location, because the watchdog stops a test at an arbitrary line.
            return new FailureSignature(failure.type(), List.of(), List.of(), List.of());
        }
        Throwable thrown = execution.progress().result(test).thrown();
        if (thrown instanceof DataRace.DataRaceError error) {
            return new FailureSignature(failure.type(), List.of(), List.of(error.race().id()), List.of());
        }
        List<String> lines = failure.decisiveFrames(thrown, execution.interleaving().selection().className()).stream()
                .map(frame -> locations.computeIfAbsent(frame, this::location)).distinct().toList();
        return new FailureSignature(
                failure.type(), lines.isEmpty() ? List.of(failure.location()) : lines, List.of(), List.of());
    }

    private String location(StackTraceElement frame) {
        return withLoader(loader -> describe(frame, frame.getLineNumber() - MethodLines.first(frame, loader)));
    }

    private String enclosedLocation(StackTraceElement frame) {
        return withLoader(loader -> MethodLines.enclosing(frame, loader))
                .map(start -> describe(start, frame.getLineNumber() - start.getLineNumber()))
                .orElseGet(() -> location(frame));
    }

    private static String describe(StackTraceElement method, int offset) {
        String name = method.getClassName().substring(method.getClassName().lastIndexOf('.') + 1) + "."
                + method.getMethodName();
        // Compilers number lambdas and anonymous classes, so adding one renames those below it.
        return name.replaceAll("\\$\\d+", "") + "+" + offset;
    }

    private <T> T withLoader(Function<ClassLoader, T> reader) {
        try (PlainClassLoader loader = new PlainClassLoader(classes.path())) {
            return reader.apply(loader);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
