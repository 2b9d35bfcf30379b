package dev.heddle.junit;

import dev.heddle.api.Fault;
import dev.heddle.api.LatencyProfile;
import dev.heddle.api.NetworkModel;
import dev.heddle.api.TimingModel;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests a scenario: each of its schedules in the corpus is a test case, and one more
 * case fuzzes the scenario.
 *
 * <p>The method's body runs after each case that passed, and is usually empty. System properties and configuration
 * parameters such as {@code heddle.seed} replace the annotation's values, for example for a longer search at night.
 * docs/settings.md lists all settings.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@TestTemplate
@ExtendWith(HeddleExtension.class)
public @interface HeddleTest {
    /**
     * The class that declares the scenario method; by default the test class. The method takes no parameters or a
     * {@code Setup}, and returns a {@code Scenario}.
     */
    Class<?> value() default void.class;

    /** The name of the method that returns the scenario; not needed if its class has only one. */
    String method() default "";

    /** The seed: the same seed gives the same executions and the same result. */
    long seed() default 1;

    /** The maximum number of executions; 0 means 1,000 without a time limit, and no maximum with one. */
    long executions() default 0;

    /** The time limit of the search; 0 for no limit. */
    long timeSeconds() default 0;

    /** The time limit for minimizing a find; 0 for no limit. */
    long minimizeTimeSeconds() default 0;

    /** The number of nodes; 0 for the scenario's fixed number, or else 4. */
    int nodes() default 0;

    /** The network. */
    NetworkModel network() default NetworkModel.FIFO;

    /** The timing; empty for the scenario's preference. */
    TimingModel[] timing() default {};

    /** The latencies in simulated time; empty for the default. */
    LatencyProfile[] latency() default {};

    /** The time at which the clock begins, such as {@code 2028-02-29T23:59:30Z}; empty for the scenario's own. */
    String beginsAt() default "";

    /** The faults; empty for those that the scenario tolerates. */
    Fault[] faults() default {};

    /** True to search without the faults that the scenario tolerates. */
    boolean withoutFaults() default false;

    /** The seeded bugs to switch on. */
    String[] bugs() default {};

    /** The scenario's own options, each {@code K} or {@code K=V}. */
    String[] targetOptions() default {};

    /** Ids of invariants to check; empty for all. */
    String[] invariants() default {};

    /** Ids of invariants that are not checked, such as {@code no-changed-message}. */
    String[] skipInvariants() default {};

    /** The number of workers. It does not change the result. */
    int jobs() default 1;

    /** The folder of schedules that are replayed first, relative to the project. */
    String corpus() default "src/test/heddle";

    /** Any other settings, each {@code NAME=VALUE}, such as {@code rounds=3} or {@code accept=known.txt}. */
    String[] settings() default {};
}
