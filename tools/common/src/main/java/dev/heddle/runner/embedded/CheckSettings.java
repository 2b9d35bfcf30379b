package dev.heddle.runner.embedded;

import dev.heddle.api.fuzz.Fuzzer;
import dev.heddle.api.fuzz.ScenarioSupplier;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.BuildTool;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.run.RequestRunner;
import dev.heddle.runner.run.ScenarioLookup;
import dev.heddle.runner.run.ScenarioLookup.Presence;
import dev.heddle.runner.schedule.RegressionSchedules;
import dev.heddle.runner.schedule.ScenarioName;
import dev.heddle.runner.settings.BuildProperties;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The settings of a scenario's test, from which it builds its request. */
public final class CheckSettings implements Fuzzer {
    /** The settings in the test's code. Tests may run in parallel, so a check has one worker by default. */
    private SettingValues own = SettingValues.NONE.with(Settings.JOBS, 1);

    @Override
    public CheckSettings set(String name, Object... values) {
        try {
            own = own.with(named(name), name, Stream.of(values).map(CheckSettings::text).toList());
            return this;
        } catch (UsageException mistake) {
            throw CallingTest.ofCaller(name).mistake(Problem.Mistake.of(mistake));
        }
    }

    /** Applies a setting given as {@code NAME=VALUE}, where the value uses property syntax. */
    public void assign(String assignment) {
        String[] parts = assignment.split("=", 2);
        if (parts.length == 1 || parts[1].isBlank()) {
            throw new UsageException("the setting '" + assignment + "' has no value; use NAME=VALUE");
        }
        own = own.withText(named(parts[0]), parts[0], parts[1]);
    }

    private static Setting<?> named(String name) {
        return SettingValues.named(name, Settings.ofRun(Setting.Scope.SCENARIOS));
    }

    private static String text(Object value) {
        if (value instanceof Duration duration) {
            return duration.toMillisPart() == 0 ? duration.toSeconds() + "s" : duration.toMillis() + "ms";
        }
        return value instanceof Enum ? value.toString().toLowerCase(Locale.ROOT) : value.toString();
    }

    @Override
    public void fuzz(ScenarioSupplier scenario) {
        ScenarioName name = ScenarioName.of(scenario);
        CallingTest test = CallingTest.ofCaller(name.method());
        List<Runnable> outcomes = new ArrayList<>();
        run(new ScenarioInTest(name, scenario.getClass(), test), System::getProperty, outcomes::add);
        announce(outcomes.iterator());
    }

    /** Throws the first failure, with the later ones suppressed, as the calling test has only one result. */
    private static void announce(Iterator<Runnable> outcomes) {
        while (outcomes.hasNext()) {
            try {
                outcomes.next().run();
            } catch (SkippedCaseException skipped) {
                System.err.println(skipped.getMessage());
            } catch (AssertionError | UsageException first) {
                try {
                    announce(outcomes);
                } catch (AssertionError | UsageException later) {
                    first.addSuppressed(later);
                }
                throw first;
            }
        }
    }

    /**
     * Runs a check's test cases: each saved schedule, and the search.
     *
     * @param properties returns the value of a property such as {@code heddle.seed}, or null
     * @throws UsageException for a mistake that belongs to no case
     */
    public void run(ScenarioInTest check, UnaryOperator<String> properties, CaseReporter reporter) {
        Unsimulated.require("calls Heddle.fuzz", "simulations cannot be nested, and your normal test run"
                + " already fuzzes this scenario; exclude the test from this run, or set acceptUnsupported");
        CallingTest test = check.test();
        RunTask task = new RunTask.Fuzz(new RunTask.NamedTarget(check.scenario().id(), Map.of()),
                RunTask.Regressions.REPLAY, RunTask.Directory.REUSED, Optional.empty());
        Path out = BuildTool.present().output().resolve("heddle").resolve(test.testClass() + "." + test.method());
        try (TestLog log = new TestLog(test.method(), "loading the scenario")) {
            EmbeddedHost host = new EmbeddedHost(check.caller(), log, test::replay);
            SettingValues values = values(check.scenario(), properties, host);
            CaseObserver observer = new CaseObserver(test, log, reporter);
            try {
                new RequestRunner(host, observer).run(new RunRequest(task, host.classPath(), values, out));
            } catch (UsageException | HookError mistake) {
                observer.aborted(test.mistake(Problem.Mistake.of(mistake)));
            }
        }
    }

    private SettingValues values(ScenarioName scenario, UnaryOperator<String> properties, EmbeddedHost host) {
        SettingValues ofBuild = BuildProperties.ofThisJvm(properties);
        if (ofBuild.has(Settings.SCHEDULE) && !isOwn(ofBuild.get(Settings.SCHEDULE), scenario, host)) {
            ofBuild = ofBuild.without(Settings.SCHEDULE);
        }
        return SearchSettings.inBuild(own.overriddenBy(ofBuild)).values();
    }

    /**
     * Returns false for another test's schedule. This scenario is then checked as usual, so that a leftover shell
     * variable cannot make it pass.
     */
    private static boolean isOwn(Path schedule, ScenarioName scenario, EmbeddedHost host) {
        // If the file is missing or has no target, its test case reports the problem.
        String target = Files.isRegularFile(schedule) ? RegressionSchedules.targetOf(schedule).orElse(scenario.id())
                : scenario.id();
        if (scenario.isNamedBy(target) || new ScenarioLookup(host, host.classPath()).of(target) != Presence.PRESENT) {
            return true;
        }
        TestLog.print(schedule + " belongs to " + target + ", so " + scenario.id() + " is checked as usual");
        return false;
    }
}
