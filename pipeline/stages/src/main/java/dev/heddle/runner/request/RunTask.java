package dev.heddle.runner.request;

import dev.heddle.system.suite.TestSelection;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The work that a {@link RunRequest} asks for. */
public sealed interface RunTask {

    /**
     * A scenario's regression schedules, and then its search.
     *
     * @param peers the other processes that share the search, if there are any
     */
    record Fuzz(NamedTarget subject, Regressions regressions, Directory directory,
            Optional<Peers> peers) implements RunTask {

        /** Creates a search in one process, with a new directory. */
        public Fuzz(String target, Regressions regressions) {
            this(new NamedTarget(target, Map.of()), regressions, Directory.NEW, Optional.empty());
        }
    }

    /** Saved schedules, each of which passes if it violates nothing. */
    record Schedules(List<Path> files) implements RunTask {}

    /**
     * A saved schedule that is expected to show its recorded violation.
     *
     * @param times the number of runs, which must all agree
     * @param explained true to explain a violation, which takes extra replays
     * @param traced true to pass all steps to the observer, as text
     */
    record Reproduction(Path file, Strictness strictness, int times, boolean explained, boolean traced)
            implements RunTask {}

    /** The extent to which a {@link Reproduction} may depart from its schedule. */
    enum Strictness {
        /** It runs only what is written. */
        EXACT,
        /** It follows the schedule through changes to the code, and searches near it. */
        NEARBY,
        /** It skips the events that are not possible. */
        LENIENT
    }

    /**
     * Existing tests, in a JVM of Heddle's own.
     *
     * @param reports the directory for JUnit XML
     */
    record Tests(Selection selection, TestFilter filter, Path reports) implements RunTask {}

    /**
     * Existing tests, in the JVM of a test framework that reports them itself.
     *
     * @param assertions true if {@code assert} statements are enabled
     * @param module the number of the module whose summary gets the verdicts; empty to write no summary
     * @param fractionOfBuild the part of the time that these tests get, from 0 to 1
     */
    record EmbeddedTests(List<TestSelection> classes, List<Unrunnable> unrunnable, boolean assertions,
            Optional<Integer> module, double fractionOfBuild) implements RunTask {}

    /**
     * The system under test.
     *
     * @param target a bundled name, {@code CLASS} or {@code CLASS#METHOD}
     * @param options target options beyond those in the settings, such as the contents of {@code --config}
     */
    record NamedTarget(String target, Map<String, String> options) {}

    /** The treatment of the regression directory. */
    enum Regressions {
        /** Replays the scenario's schedules, and reports those whose scenario is not on the classpath. */
        REPLAY,
        /** Replays nothing, because this build has done so already, or the run only tries to start a service. */
        SKIP
    }

    /** The place for a search's files. */
    enum Directory {
        /** A new directory below the request's. */
        NEW,
        /** The request's own directory, whose search goes on if it has begun. */
        RESUMED,
        /** The request's own directory, which belongs to one test. */
        REUSED
    }

    /** The values of {@code --join} and {@code --bind}. */
    record Peers(List<String> hosts, String address) {}

    /** A choice of existing tests. */
    sealed interface Selection {}

    /**
     * The tests that a user has named.
     *
     * @param scanned the classpath entries to look in; empty for all
     */
    record ByName(List<String> names, List<String> excluded, List<Path> scanned) implements Selection {}

    /**
     * The tests that a build tool has listed, each as {@code CLASS} or {@code CLASS#TEST}.
     *
     * @param fractionOfBuild the part of the time that these tests get, from 0 to 1
     */
    record ByBuild(List<String> tests, List<Unrunnable> unrunnable, double fractionOfBuild) implements Selection {

        public ByBuild(List<String> tests, List<Unrunnable> unrunnable) {
            this(tests, unrunnable, 1);
        }
    }

    /**
     * A test that a build tool has selected, but Heddle cannot run. It counts as unsupported.
     *
     * @param reason the words that follow the test's name
     */
    record Unrunnable(String className, String test, String reason) {

        /** Returns one entry for all tests that belong to no class, such as Cucumber's, or none if there are none. */
        public static List<Unrunnable> withoutClass(List<String> tests) {
            return tests.stream().limit(1)
                    .map(first -> new Unrunnable("(no class)", first, "and other tests without a class cannot be run"))
                    .toList();
        }
    }
}
