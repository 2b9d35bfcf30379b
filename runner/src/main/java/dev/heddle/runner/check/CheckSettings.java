package dev.heddle.runner.check;

import dev.heddle.api.fuzz.Fuzzer;
import dev.heddle.api.fuzz.ScenarioSupplier;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.jvm.SimulatedJvm;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.TargetSource;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.schedule.RegressionSchedules;
import dev.heddle.runner.settings.BuildProperties;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A check's settings and test cases. */
public final class CheckSettings implements Fuzzer {
    /** The settings in the test's code. Tests may run in parallel, so a check has one worker by default. */
    private SettingValues own = SettingValues.NONE.with(Settings.JOBS, 1);

    @Override
    public CheckSettings set(String name, Object... values) {
        try {
            own = own.with(named(name), name, Stream.of(values).map(CheckSettings::text).toList());
            return this;
        } catch (UsageException mistake) {
            throw CallingTest.ofCaller(name).mistake(mistake);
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
        for (TestCase one : cases(name, scenario.getClass(), test, System::getProperty)) {
            try {
                one.run();
            } catch (StaleScheduleException stale) {
                System.err.println(stale.getMessage());
            }
        }
    }

    /**
     * Returns the check's test cases: each saved schedule, and the search.
     *
     * @param caller a class whose loader finds the application
     * @param properties returns the value of a property such as {@code heddle.seed}, or null
     */
    public List<TestCase> cases(
            ScenarioName scenario, Class<?> caller, CallingTest test, UnaryOperator<String> properties) {
        SimulatedJvm.requireOutside("calls Heddle.fuzz", "simulations cannot be nested, and your normal test run"
                + " already fuzzes this scenario; exclude the test from this run, or set acceptUnsupported");
        LoadedScenario loaded = new LoadedScenario(scenario.id(), caller);
        SettingValues ofBuild = BuildProperties.ofThisJvm(properties);
        boolean foreign = ofBuild.find(Settings.SCHEDULE).filter(file -> !isOwn(file, scenario, caller)).isPresent();
        SettingValues values = own.overriddenBy(foreign ? ofBuild.without(Settings.SCHEDULE) : ofBuild);
        Path regressions = values.get(Settings.REGRESSIONS);
        RegressionSchedules schedules = new RegressionSchedules(regressions, scenario::isNamedBy);
        List<TestCase> cases = new ArrayList<>();
        Path single = values.find(Settings.SCHEDULE).orElse(null);
        for (Path file : single == null ? schedules.schedules() : List.of(single)) {
            String name = single == null ? schedules.name(file) : String.valueOf(file.getFileName());
            cases.add(new TestCase(name, new RegressionCase(name, file, scenario, loaded, test), test));
        }
        if (single == null) {
            SearchSettings search = SearchSettings.inBuild(values);
            cases.add(new TestCase(search.caseName(), new FuzzCase(search, scenario, loaded, test), test));
            new RegressionSchedules(regressions, target -> ScenarioName.isOrphan(target, caller.getClassLoader()))
                    .schedules()
                    .forEach(file -> RegressionSchedules.targetOf(file).ifPresent(
                            target -> cases.add(new TestCase(schedules.name(file), () -> orphan(file, target), test))));
        }
        return cases;
    }

    /**
     * Returns false for another test's schedule. This scenario is then checked as usual, so that a leftover shell
     * variable cannot make it pass.
     */
    private static boolean isOwn(Path schedule, ScenarioName scenario, Class<?> caller) {
        // If the file is missing or has no target, its test case reports the problem.
        String target = Files.isRegularFile(schedule) ? RegressionSchedules.targetOf(schedule).orElse(scenario.id())
                : scenario.id();
        if (scenario.isNamedBy(target) || ScenarioName.isOrphan(target, caller.getClassLoader())) {
            return true;
        }
        TestLog.print(schedule + " belongs to " + target + ", so " + scenario.id() + " is checked as usual");
        return false;
    }

    private static void orphan(Path schedule, String target) {
        throw new UsageException(schedule + " is never replayed, because the scenario " + target + " does not exist;"
                + " correct its target, or delete it;"
                + " if it belongs to another module, give each module its own regression directory");
    }

    /** Finds and configures the target named in a header. */
    static ResolvedTarget open(TargetSource source, Header header) {
        return guarded(() -> ResolvedTarget.open(source, header, ""));
    }

    /** Loads or configures a scenario. A scenario that hangs is a test error. */
    static <T> T guarded(Callable<T> work) {
        try {
            return HangGuard.open(work);
        } catch (UncontrolledException hung) {
            throw new UsageException(hung.getMessage() + "; " + hung.behavior().remedy(), hung.getCause());
        }
    }
}
