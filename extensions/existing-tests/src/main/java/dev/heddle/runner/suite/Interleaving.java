package dev.heddle.runner.suite;

import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.StartDate;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.world.delivery.Deviations;
import dev.heddle.runner.settings.InterleavingPlan;
import dev.heddle.system.suite.TestCheck;
import dev.heddle.system.suite.TestSelection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data needed to replay one execution of a set of tests.
 *
 * @param beginsAt the clock's start date, or null for the default
 * @param real the replacements that are turned off
 * @param seed the seed for the tests' own random numbers
 * @param deviations the differences from the {@linkplain Deviations default schedule}
 */
record Interleaving(
        TestSelection selection, @Nullable StartDate beginsAt, Set<Replacement> real, long seed,
        List<Event> deviations) {
    /** The name prefix for test targets. */
    static final String TARGET = TestSelection.TARGET_PREFIX;

    /** The target option that lists all tests to run: one per line, or {@link #WHOLE_CLASS}. */
    static final String WITH = "with";
    private static final String WHOLE_CLASS = "class";

    /** The target option that makes a {@linkplain TestCheck#problem thread problem} the violation. */
    static final String WARNING = "warning";

    /** The last event of each schedule. It is never reached, because an execution ends when its tests finish. */
    private static final Event END = new At(TimeUnit.SECONDS.toNanos(1_000_000), new End());

    Interleaving {
        deviations = List.copyOf(deviations);
    }

    /** Returns the default schedule for the given tests, with the default settings. */
    static Interleaving fixed(TestSelection selection) {
        return new Interleaving(selection, null, Set.of(), 0, List.of());
    }

    /** Returns the default schedule for the given tests, with the settings of a plan. */
    static Interleaving fixed(TestSelection selection, InterleavingPlan plan) {
        return new Interleaving(selection, plan.beginsAt(), plan.real(), 0, List.of());
    }

    /** Returns the default schedule for other tests, with the settings of this interleaving. */
    Interleaving fixedFor(TestSelection other) {
        return new Interleaving(other, beginsAt, real, 0, List.of());
    }

    /** Returns the interleaving that a schedule describes. */
    static Interleaving of(Schedule schedule) {
        Header header = schedule.header();
        return new Interleaving(selection(subject(header), header.targetOptions()), header.timing().beginsAt(),
                header.real(), header.seed(),
                schedule.events().stream().map(At::plain).filter(event -> !event.last()).toList());
    }

    /** Returns the test that a schedule belongs to. */
    static TestSelection subject(Header header) {
        return TestSelection.parse(header.target().substring(TARGET.length()));
    }

    /** Returns the tests that run for a target with these options. */
    static TestSelection selection(TestSelection subject, Map<String, String> options) {
        String with = options.get(WITH);
        if (with == null) {
            return subject;
        }
        return subject.with(with.equals(WHOLE_CLASS) ? List.of() : with.lines().toList());
    }

    /** Returns the {@link TestCheck} selected by the given target options. */
    static TestCheck check(String test, Map<String, String> options) {
        return new TestCheck(test, options.getOrDefault(WARNING, ""));
    }

    Interleaving with(List<Event> others) {
        return new Interleaving(selection, beginsAt, real, seed, others);
    }

    Interleaving withSeed(long other) {
        return new Interleaving(selection, beginsAt, real, other, deviations);
    }

    Timing timing() {
        return Timing.SIMULATED.withBeginsAt(beginsAt);
    }

    /** Returns the events of a schedule. */
    List<Event> events() {
        return Stream.concat(deviations.stream().map(event -> new At(0, event)), Stream.of(END)).toList();
    }

    /** Returns the schedule that shows the result of one test, or of another {@link TestCheck}. */
    Schedule schedule(String name) {
        TestCheck check = TestCheck.named(name);
        String test = check.test();
        SortedMap<String, String> options = new TreeMap<>();
        if (check.isWarning()) {
            options.put(WARNING, check.problem());
        }
        if (!selection.tests().equals(List.of(test))) {
            options.put(WITH, selection.tests().isEmpty() ? WHOLE_CLASS : String.join("\n", selection.tests()));
        }
        Header header = Header.of(TARGET + selection.className() + "#" + test, 1, seed);
        return new Schedule(header.withTiming(timing()).withReal(real).withTargetOptions(options), events());
    }
}
