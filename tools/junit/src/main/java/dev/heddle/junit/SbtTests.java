package dev.heddle.junit;

import dev.heddle.runner.UsageException;
import dev.heddle.runner.settings.BuildProperties;
import dev.heddle.runner.suite.EmbeddedSuite;
import dev.heddle.runner.verdict.TestVerdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sbt.testing.AnnotatedFingerprint;
import sbt.testing.Event;
import sbt.testing.EventHandler;
import sbt.testing.Fingerprint;
import sbt.testing.Framework;
import sbt.testing.Logger;
import sbt.testing.OptionalThrowable;
import sbt.testing.Runner;
import sbt.testing.Selector;
import sbt.testing.Status;
import sbt.testing.SubclassFingerprint;
import sbt.testing.Task;
import sbt.testing.TaskDef;
import sbt.testing.TestSelector;

/**
 * The framework that runs all tests in an sbt build under Heddle:
 * {@code testFrameworks := Seq(new TestFramework("dev.heddle.junit.SbtTests"))}.
 *
 * <p>An argument such as {@code -Dheddle.executions=1} sets a property, and any other argument selects a test by name.
 */
public final class SbtTests implements Framework {
    /** The arguments that ScalaTest, MUnit, JUnit and specs2 use to filter tests by tag. */
    private static final Pattern TAG_FILTER = Pattern.compile("-[nl]|--(in|ex)clude-(tags|categories).*|(in|ex)clude");
    /** Called by sbt. */
    public SbtTests() {}

    @Override
    public String name() {
        return "Heddle";
    }

    @Override
    public Fingerprint[] fingerprints() {
        return new Fingerprint[] {
            new Subclass("org.scalatest.Suite", false, true), new Subclass("munit.Suite", false, true),
            new Subclass("org.specs2.specification.core.SpecificationStructure", false, false),
            new Subclass("org.specs2.specification.core.SpecificationStructure", true, false),
            new Annotated("org.junit.jupiter.api.RepeatedTest", false),
            new Annotated("org.junit.jupiter.api.TestFactory", false),
            new Annotated("org.junit.jupiter.params.ParameterizedTest", false),
            new Annotated("org.testng.annotations.Test", false), new Annotated("org.junit.Test", false),
            new Annotated("org.junit.jupiter.api.Test", false)};
    }

    @Override
    public Runner runner(String[] args, String[] remoteArgs, ClassLoader loader) {
        Stream.of(args).filter(TAG_FILTER.asMatchPredicate()).findFirst().ifPresent(filter -> {
            throw new UsageException("Heddle cannot filter tests by tags in sbt, but got '" + filter + "'; select"
                    + " classes or tests by name, and pass the filter only to its own framework");
        });
        BuildProperties.requireKnown(Stream.of(args).filter(argument -> argument.startsWith("-D"))
                .map(argument -> argument.substring("-D".length()).split("=", 2)[0]).toList());
        return new Run(args, remoteArgs, loader, new ConcurrentLinkedQueue<>());
    }

    private record Subclass(String superclassName, boolean isModule, boolean requireNoArgConstructor)
            implements SubclassFingerprint {}

    private record Annotated(String annotationName, boolean isModule) implements AnnotatedFingerprint {}

    /** @param results the results of the classes that sbt has run */
    private record Run(String[] args, String[] remoteArgs, ClassLoader loader,
            Queue<CompletableFuture<List<TestVerdict>>> results)
            implements Runner {
        @Override
        public Task[] tasks(TaskDef[] classes) {
            List<String> tests = Stream.of(args).filter(argument -> !argument.startsWith("-")).toList();
            Map<Class<?>, List<String>> selected = new LinkedHashMap<>();
            Stream.of(classes).map(this::load).filter(EmbeddedSuite::hasTests)
                    .forEach(type -> selected.put(type, tests));
            Map<Class<?>, CompletableFuture<List<TestVerdict>>> judged =
                    EmbeddedSuite.judgeAll(selected, this::setting);
            return Stream.of(classes).map(type -> new OfClass(
                    type, this, judged.getOrDefault(load(type), CompletableFuture.completedFuture(List.of()))))
                    .toArray(Task[]::new);
        }

        private Class<?> load(TaskDef type) {
            try {
                return Class.forName(type.fullyQualifiedName(), false, loader);
            } catch (ClassNotFoundException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public String done() {
            // Do not throw if a class had an error, because sbt would report this exception instead of that error.
            if (!results.isEmpty() && results.stream().noneMatch(CompletableFuture::isCompletedExceptionally)) {
                EmbeddedSuite
                        .failureOfRun(results.stream().flatMap(type -> type.join().stream()).toList(), List.of(),
                                this::setting)
                        .ifPresent(failure -> {
                            throw new IllegalStateException(failure.getMessage());
                        });
            }
            return "";
        }

        String setting(String name) {
            String prefix = "-D" + name + "=";
            return Stream.of(args).map(argument -> argument.contains("=") ? argument : argument + "=")
                    .filter(argument -> argument.startsWith(prefix)).findFirst()
                    .map(argument -> argument.substring(prefix.length())).orElse(System.getProperty(name));
        }
    }

    private record OfClass(TaskDef taskDef, Run run, CompletableFuture<List<TestVerdict>> result) implements Task {
        @Override
        public String[] tags() {
            return new String[0];
        }

        @Override
        public Task[] execute(EventHandler handler, Logger[] loggers) {
            Stream.of(loggers).forEach(logger -> logger.info(taskDef.fullyQualifiedName() + ", in Heddle:"));
            run.results.add(result);
            for (TestVerdict verdict : verdicts()) {
                for (Logger logger : loggers) {
                    EmbeddedSuite.lines(verdict).forEach(verdict.failsBuild() ? logger::error : logger::info);
                }
                handler.handle(new Result(verdict.className(), taskDef.fingerprint(), verdict));
            }
            return new Task[0];
        }

        private List<TestVerdict> verdicts() {
            try {
                return result.get();
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException cause ? cause : new CompletionException(e.getCause());
            } catch (InterruptedException e) {
                // After Ctrl-C, sbt's JVM stays alive and would continue the run.
                result.cancel(true);
                throw new IllegalStateException("interrupted before completion; run the tests again");
            }
        }
    }

    private record Result(String fullyQualifiedName, Fingerprint fingerprint, TestVerdict verdict) implements Event {
        @Override
        public Selector selector() {
            return new TestSelector(verdict.test());
        }

        @Override
        public Status status() {
            return switch (verdict.outcome().status()) {
                case FAILED -> Status.Failure;
                case SKIPPED -> Status.Skipped;
                case PASSED -> Status.Success;
            };
        }

        @Override
        public OptionalThrowable throwable() {
            return verdict.failsBuild()
                    ? new OptionalThrowable(EmbeddedSuite.failure(verdict))
                    : new OptionalThrowable();
        }

        @Override
        public long duration() {
            return Math.round(verdict.executions().seconds() * 1_000);
        }
    }
}
