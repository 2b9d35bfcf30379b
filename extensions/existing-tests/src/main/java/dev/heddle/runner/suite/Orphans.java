package dev.heddle.runner.suite;

import dev.heddle.runner.obligation.ObligationType;
import dev.heddle.runner.schedule.ScenarioName;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The saved schedules whose tests no longer exist. A test exists even if the run has not selected it.
 *
 * @param classes the tests that the run has selected
 * @param verdicts the verdicts of these tests
 * @param lister returns the names of a class's tests, or none if its framework cannot list them
 */
record Orphans(
        SuiteOptions options, List<TestSelection> classes, List<TestVerdict> verdicts,
        Function<TestSelection, List<String>> lister) {
    private static final Path SOURCES = Path.of("src");
    private static final List<String> BUILD_FILES =
            List.of("pom.xml", "build.sbt", "settings.gradle", "settings.gradle.kts");

    /** Returns a verdict for each regression schedule without a test, unless it is waived. */
    List<TestVerdict> ofRegressions() {
        List<TestVerdict> orphans = new ArrayList<>();
        for (ScheduleFile saved : options.kept()) {
            String name = String.valueOf(saved.path().getFileName());
            TestSelection test = SuiteOptions.subject(saved.schedule());
            if (!options.plan().waivers().cover(ObligationType.REPLAYED, name) && isMissing(test, saved.path())) {
                orphans.add(TestVerdict.notRun(test.className(), nameOf(test), Status.INCONCLUSIVE,
                        "does not exist, so " + saved.name() + " is never replayed; correct the target in that file,"
                                + " delete the file, or waive " + ObligationType.REPLAYED.nameFor(name)));
            }
        }
        return orphans;
    }

    /** Returns a note for each known flaky test that is missing. Its entry accepts nothing, and so hides nothing. */
    List<String> ofAcceptedFailures() {
        Path file = options.known().file();
        return file == null ? List.of()
                : options.known().schedules().stream().map(SuiteOptions::subject).filter(test -> isMissing(test, file))
                        .map(test -> file + " lists the missing test " + test.className() + "#" + nameOf(test)
                                + "; correct its entry, or delete it")
                        .toList();
    }

    /** Returns an empty string if an edited target names only a class. */
    private static String nameOf(TestSelection subject) {
        return subject.tests().stream().findFirst().orElse("");
    }

    private boolean isMissing(TestSelection subject, Path file) {
        String className = subject.className();
        String test = nameOf(subject);
        Optional<TestSelection> selected =
                classes.stream().filter(selection -> selection.className().equals(className)).findAny();
        if (selected.isEmpty()) {
            return isMissing(className, file);
        }
        // A fixture that fails may keep the framework from naming any test.
        boolean isAccountedFor = verdicts.stream().filter(verdict -> verdict.className().equals(className))
                .map(TestVerdict::test).anyMatch(name -> name.equals(test) || name.equals(TestProgress.FIXTURE));
        if (isAccountedFor || test.equals(TestProgress.FIXTURE)) {
            return false;
        }
        if (selected.get().includes(test)) {
            return true;
        }
        List<String> listed = lister.apply(subject);
        return !listed.isEmpty() && !subject.with(listed).includes(test);
    }

    private boolean isMissing(String className, Path file) {
        List<Path> path = options.classes().path();
        return !new TestDiscovery(path, path).hasTests(className)
                .orElseGet(() -> new ScenarioName(className, "").hasFileIn(sourcesThatShare(file)));
    }

    /** Returns the directory with the modules or source sets that have another classpath, but may share a file. */
    static Path sourcesThatShare(Path file) {
        Path working = Path.of("").toAbsolutePath();
        return Stream.iterate(file.toAbsolutePath().normalize(), Objects::nonNull, Path::getParent)
                .filter(parent -> parent.endsWith(SOURCES) || (working.startsWith(parent)
                        && BUILD_FILES.stream().map(parent::resolve).anyMatch(Files::exists)))
                .findFirst().orElse(SOURCES);
    }
}
