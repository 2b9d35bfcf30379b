package dev.heddle.runner.suite;

import dev.heddle.harness.schedule.Escapes;
import dev.heddle.harness.suite.TestFramework;
import dev.heddle.harness.suite.TestProgress;
import dev.heddle.harness.suite.TestSelection;
import dev.heddle.loading.PlainClassLoader;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.check.TestClassPath;
import dev.heddle.runner.process.FreshJvm;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs tests once on the plain runtime, in a child JVM whose main class this is. */
public final class PlainRun {
    /** The real time after which the remaining tests are given up. */
    private static final long LIMIT_SECONDS = 120;

    /** The first line of the results. The tests' own output comes before it. */
    private static final String RESULTS = "--- the results of the tests ---";
    private static final String PASSED = "passed ";
    private static final String FAILED = "failed ";

    private PlainRun() {}

    /** Returns, for each test that has ended, true if it has passed. Returns nothing if the JVM could not run. */
    static Map<String, Boolean> results(TestSelection selection, List<Path> classPath) {
        List<String> arguments = new ArrayList<>(List.of(joined(classPath), selection.className()));
        arguments.addAll(selection.tests());
        // A build tool such as sbt has Heddle in a class loader, not on the class path of its JVM.
        FreshJvm jvm = new FreshJvm(PlainRun.class.getName(), joined(TestClassPath.of(PlainRun.class)));
        try {
            return jvm.run(List.of(), arguments).out().lines().dropWhile(line -> !line.equals(RESULTS)).skip(1)
                    .filter(line -> line.startsWith(PASSED) || line.startsWith(FAILED))
                    .collect(Collectors.toMap(line -> Escapes.unescape(line.substring(PASSED.length())),
                            line -> line.startsWith(PASSED), Boolean::logicalAnd));
        } catch (IOException e) {
            return Map.of();
        }
    }

    private static String joined(List<Path> classPath) {
        return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /** @param arguments the class path, the name of a class, and the names of its selected tests */
    public static void main(String[] arguments) throws ClassNotFoundException, InterruptedException {
        PrintStream out = System.out;
        ClassLoader loader = new PlainClassLoader(TargetClassPath.parseClassPath(arguments[0]));
        Thread.currentThread().setContextClassLoader(loader);
        Class<?> type = loader.loadClass(arguments[1]);
        TestSelection selection = new TestSelection(arguments[1], Stream.of(arguments).skip(2).toList());
        TestFramework frameworks = TestLoader.frameworks(loader);
        TestProgress progress = new TestProgress(() -> 0);
        Thread tests = new Thread(() -> {
            frameworks.run(type, selection, progress);
            progress.ended(true);
        }, "main");
        tests.start();
        tests.join(TimeUnit.SECONDS.toMillis(LIMIT_SECONDS));
        Trial trial = new Trial(null, progress, Map.of(), 0);
        Set<String> ended = new TreeSet<>(trial.tests());
        if (progress.isComplete()) {
            ended.add(TestProgress.FIXTURE);
        }
        out.println(System.lineSeparator() + RESULTS);
        ended.forEach(test -> out.println((trial.passed(test) ? PASSED : FAILED) + Escapes.escape(test)));
        out.flush();
        Runtime.getRuntime().halt(0);
    }
}
