package dev.heddle.runner.run;

import dev.heddle.harness.schedule.Header;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import java.util.function.Function;

/** The JVM in which a run takes place: one of Heddle's own, or that of a test framework. */
public interface RunHost {

    /** Returns the means to report progress, to stop, and to verify a failure. */
    RunContext context();

    /** Loads a target by name, configures it from a header, and releases it after the work. */
    <T> T withTarget(String name, Header header, Function<ResolvedTarget, T> work);

    /** Returns true if a name may be that of a target in the command line, which are lower-case words. */
    default boolean mayBundle(String target) {
        return target.matches("[a-z][a-z0-9-]*");
    }

    /** Returns the runner for existing tests. */
    TestsRunner existingTests();
}
