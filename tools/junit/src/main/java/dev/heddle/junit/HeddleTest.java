package dev.heddle.junit;

import dev.heddle.api.Fault;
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
 * <p>The method's body runs after each case that passed, and is usually empty. The system properties
 * {@code heddle.seed} (a number, or {@code fresh}), {@code heddle.executions}, {@code heddle.time}, {@code
 * heddle.minimizeTime}, {@code heddle.jobs}, {@code heddle.faults}, {@code heddle.latency} and {@code heddle.beginsAt}
 * replace the annotation's values, for example for a longer search at night.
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

    /** The time limit, such as {@code 30s} or {@code 5m}; empty for no limit. */
    String time() default "";

    /** The time limit for minimizing a find, such as {@code 30s}; empty for no limit. */
    String minimizeTime() default "";

    /** The number of nodes, unless the scenario has a fixed number. */
    int nodes() default 4;

    /** The network: {@code fifo} or {@code udp}. */
    String network() default "fifo";

    /** The timing: {@code asynchronous} or {@code simulated}; empty for the scenario's preference. */
    String timing() default "";

    /** The latencies in simulated time, such as {@code wan} or {@code 1ms..50ms}; empty for the default. */
    String latency() default "";

    /** The time at which the clock begins, such as {@code 2028-02-29T23:59:30Z}; empty for the scenario's own. */
    String beginsAt() default "";

    /** The faults; empty for those that the scenario tolerates. */
    Fault[] faults() default {};

    /** True to search without the faults that the scenario tolerates. */
    boolean withoutFaults() default false;

    /** The seeded bugs to switch on. */
    String[] bugs() default {};

    /** The scenario's own options, each {@code K} or {@code K=V}. */
    String[] options() default {};

    /** Ids of invariants to check; empty for all. */
    String[] invariants() default {};

    /** Ids of invariants that are not checked, such as {@code no-changed-message}. */
    String[] skipInvariants() default {};

    /** The strategy; empty for the default. */
    String strategy() default "";

    /** The maximum number of deliveries in an execution; 0 for the scenario's default. */
    long maxDeliveries() default 0;

    /** The number of workers. It does not change the result. */
    int jobs() default 1;

    /** The folder of schedules that are replayed first, relative to the project. */
    String corpus() default "src/test/heddle";
}
