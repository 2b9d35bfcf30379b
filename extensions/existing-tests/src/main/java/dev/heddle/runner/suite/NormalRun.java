package dev.heddle.runner.suite;

import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.loading.PlainClassLoader;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.FreshJvm;
import dev.heddle.runner.process.ParentProcess;
import dev.heddle.system.suite.TestFailure;
import dev.heddle.system.suite.TestFramework;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestResult;
import dev.heddle.system.suite.TestSelection;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs tests once without Heddle, in a child JVM that uses this class as its main class. */
final class NormalRun {
    private static final long POLL_MILLIS = 100;

    /** The file that holds the system properties, which a build tool may have set without JVM flags. */
    private static final String PROPERTIES = "properties";

    /**
     * The file that holds each test's status, followed by its failure text. The child creates the file just
     * before the tests start.
     */
    private static final String RESULTS = "results";

    /** The result key that indicates that a thread is still busy long after the last test. */
    static final String BUSY = "(busy)";

    /**
     * The result key that indicates that the tests never started or were stopped. The result's lines give the reason.
     */
    static final String NOT_RUN = "(not-run)";

    private static final int BUSY_POLLS = 100;

    private static final int SHOWN_OUTPUT_LINES = 10;

    /** The lock that serializes runs, because test classes may bind the same real port. */
    private static final Object ONE_AT_A_TIME = new Object();

    /** The failure of the test that reached the time limit, or null. Used only in the child JVM. */
    private static volatile @Nullable Throwable timeout;

    private final TestClasses classes;
    private final Consumer<String> notes;
    private volatile boolean killed;

    // A build tool such as sbt keeps Heddle in a class loader, not on its JVM's classpath.
    private final FreshJvm jvm = new FreshJvm(NormalRun.class.getName(), joined(TestClassPath.of(NormalRun.class)));

    /**
     * The result of one test.
     *
     * @param failure the exception with its stack trace and causes; empty unless the test failed
     * @param timedOut true if the test was still running at the time limit
     */
    record Result(TestResult.Status status, List<String> failure, boolean timedOut) {
        Result(TestResult.Status status, List<String> failure) {
            this(status, failure, false);
        }
    }

    /** @param notes receives a message before each run starts */
    NormalRun(TestClasses classes, Consumer<String> notes) {
        this.classes = classes;
        this.notes = notes;
    }

    /**
     * Runs the named tests with their fixtures, and no other test in their class.
     *
     * @param reason the reason for the run, worded to complete a sentence
     * @param limit the real time after which a test fails
     * @return the results by test name
     */
    Map<String, Result> run(TestSelection selection, String reason, Duration limit) {
        String tests = selection.tests().isEmpty() ? "" : "#" + String.join(", #", selection.tests());
        notes.accept("running " + selection.className() + tests + " without Heddle, " + reason);
        synchronized (ONE_AT_A_TIME) {
            return runAll(selection, limit);
        }
    }

    /** Starts another JVM for the remaining tests whenever a test exits its JVM or reaches the limit. */
    private Map<String, Result> runAll(TestSelection selection, Duration limit) {
        Map<String, Result> results = runInOneJvm(selection, limit);
        List<String> remaining = selection.tests().stream()
                .filter(test -> results.keySet().stream().noneMatch(new TestSelection("", List.of(test))::includes))
                .toList();
        if (!remaining.isEmpty() && remaining.size() < selection.tests().size()) {
            results.putAll(runAll(selection.with(remaining), limit));
        }
        return results;
    }

    private Map<String, Result> runInOneJvm(TestSelection selection, Duration limit) {
        try {
            Path directory = jvm.directories().create("heddle-plain-");
            try {
                write(directory.resolve(PROPERTIES), System.getProperties());
                return runChild(directory.resolve(RESULTS), Stream.concat(
                        Stream.of(joined(classes.path()), "" + directory, "" + limit, selection.className()),
                        selection.tests().stream()).toList());
            } finally {
                jvm.directories().delete(directory);
            }
        } catch (IOException e) {
            return notRun(List.of("cannot start a JVM to run the test without Heddle: " + e.getMessage()));
        }
    }

    private Map<String, Result> runChild(Path file, List<String> arguments) {
        try {
            FreshJvm.Result ended = jvm.run(List.of(classes.assertions() ? "-ea" : "-da"), arguments);
            String exit = "the JVM running without Heddle exited with code " + ended.exit();
            if (!Files.exists(file)) {
                return withoutResults(file, exit, ended.text());
            }
            Map<String, Result> results = results(read(file));
            if (results.isEmpty() && ended.exit() != 0) {
                return withoutResults(file, exit, ended.err());
            }
            return results;
        } catch (IOException e) {
            return withoutResults(file, "the JVM running without Heddle failed: " + e.getMessage(), "");
        }
    }

    /** Describes a JVM that left no results. The tests are to blame only if they started. */
    private Map<String, Result> withoutResults(Path file, String what, String output) {
        List<String> lines =
                Stream.concat(Stream.of(what), Secrets.mask(output).lines().limit(SHOWN_OUTPUT_LINES)).toList();
        boolean haveTestsStarted = Files.exists(file);
        if (haveTestsStarted && !killed) {
            return new TreeMap<>(Map.of(TestProgress.FIXTURE, new Result(TestResult.Status.FAILED, lines)));
        }
        return notRun(lines);
    }

    private static Map<String, Result> notRun(List<String> reason) {
        return new TreeMap<>(Map.of(NOT_RUN, new Result(TestResult.Status.SKIPPED, reason)));
    }

    /** Kills the JVMs of all runs. Any thread may call this method. */
    void kill() {
        killed = true;
        jvm.abandonAll();
    }

    private static String joined(List<Path> classPath) {
        return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static Map<String, Result> results(Properties texts) {
        Map<String, Result> results = new TreeMap<>();
        for (String test : texts.stringPropertyNames()) {
            List<String> lines = texts.getProperty(test).lines().toList();
            results.put(test, new Result(TestResult.Status.valueOf(lines.get(0)), lines.subList(2, lines.size()),
                    Boolean.parseBoolean(lines.get(1))));
        }
        return results;
    }

    private static void write(Path file, Properties values) throws IOException {
        Properties texts = new Properties();
        values.stringPropertyNames().forEach(name -> texts.put(name, values.getProperty(name, "")));
        // A test may exit the JVM at any moment, which must not leave a partially written file.
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        texts.store(content, null);
        WholeFile.write(file, content.toByteArray());
    }

    private static Properties read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            Properties values = new Properties();
            values.load(in);
            return values;
        }
    }

    /**
     * @param arguments the classpath, the directory for the run's files, the time limit, a class, and its selected
     *     tests
     */
    public static void main(String[] arguments) throws IOException, InterruptedException, ClassNotFoundException {
        ParentProcess.onEnd(() -> Runtime.getRuntime().halt(ExitCode.INTERRUPTED));
        read(Path.of(arguments[1], PROPERTIES)).forEach(System.getProperties()::putIfAbsent);
        System.setProperty("java.class.path", arguments[0]);
        Duration limit = Duration.parse(arguments[2]);
        TestSelection selection = new TestSelection(arguments[3], Stream.of(arguments).skip(4).toList());
        ClassLoader loader = new PlainClassLoader(TargetClassPath.parseClassPath(arguments[0]));
        Thread.currentThread().setContextClassLoader(loader);
        Class<?> type = loader.loadClass(selection.className());
        TestFramework frameworks = TestLoader.frameworks(loader);
        TestProgress progress = new TestProgress(() -> 0);
        Thread tests = new Thread(() -> runTests(() -> frameworks.run(type, selection, progress), progress), "main");
        Path results = Path.of(arguments[1], RESULTS);
        save(progress, results);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (tests.isAlive()) {
                giveUp(failureIn(tests, "the test terminated its JVM"), progress);
                save(progress, results);
            }
        }));
        tests.start();
        await(tests, progress, limit, results);
        if (!tests.isAlive() && staysBusy()) {
            progress.finished(BUSY, TestResult.Status.SKIPPED, null);
        }
        save(progress, results);
        // Shutdown hooks stop containers and servers, but they may hang too.
        CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> Runtime.getRuntime().halt(0));
        System.exit(0);
    }

    private static synchronized void save(TestProgress progress, Path file) {
        Properties results = new Properties();
        progress.results().forEach((test, result) -> results.put(test, text(result)));
        try {
            write(file, results);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(TestResult result) {
        boolean timedOut = timeout != null && result.thrown() == timeout;
        List<String> lines = new ArrayList<>(List.of(result.status().toString(), Boolean.toString(timedOut)));
        if (result.status() == TestResult.Status.FAILED) {
            lines.addAll(TestFailure.of(result.thrown(), stack -> "").linesWithStack());
        }
        return String.join("\n", lines);
    }

    private static void runTests(Runnable tests, TestProgress progress) {
        try {
            tests.run();
        } catch (Throwable thrown) {
            progress.finished(TestProgress.FIXTURE, TestResult.Status.FAILED, thrown);
        }
    }

    /** Waits until the tests finish or one of them reaches the limit. Saves each new result. */
    @SuppressWarnings("StaticAssignmentOfThrowable") // The child JVM has one run, which this failure ends.
    private static void await(Thread tests, TestProgress progress, Duration limit, Path results)
            throws InterruptedException {
        int finished = 0;
        long sinceNanos = WallClock.nanos();
        while (tests.isAlive() && WallClock.nanos() - sinceNanos < limit.toNanos()) {
            tests.join(POLL_MILLIS);
            if (progress.count() != finished) {
                finished = progress.count();
                sinceNanos = WallClock.nanos();
                save(progress, results);
            }
        }
        if (tests.isAlive()) {
            timeout = failureIn(tests, "the test did not finish within " + limit.toSeconds() + " s");
            giveUp(timeout, progress);
        }
    }

    /** Returns true if any thread is continuously busy for ten seconds. */
    private static boolean staysBusy() {
        Set<Thread> busy = new HashSet<>(Thread.getAllStackTraces().keySet());
        busy.remove(Thread.currentThread());
        for (int i = 0; i < BUSY_POLLS && !busy.isEmpty(); i++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(i == 0 ? 0 : POLL_MILLIS));
            busy.removeIf(thread -> thread.getState() != Thread.State.RUNNABLE
                    || Stream.of(thread.getStackTrace()).limit(1).allMatch(StackTraceElement::isNativeMethod));
        }
        return !busy.isEmpty();
    }

    private static Throwable failureIn(Thread tests, String reason) {
        Throwable where = new IllegalStateException(reason);
        where.setStackTrace(tests.getStackTrace());
        return where;
    }

    /** Fails the running test. */
    private static void giveUp(Throwable where, TestProgress progress) {
        progress.hangs(where);
        progress.ended(false);
    }
}
