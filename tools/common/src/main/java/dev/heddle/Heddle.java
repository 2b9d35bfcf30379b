package dev.heddle;

import dev.heddle.api.fuzz.Fuzzer;
import dev.heddle.api.fuzz.ScenarioSupplier;
import dev.heddle.runner.embedded.CheckSettings;
import org.jspecify.annotations.NullMarked;

/**
 * Tests scenarios from any test framework, or from a {@code main} method:
 *
 * <pre>{@code
 * @Test
 * void sellsOnlyWhatThereIs() {
 *     Heddle.fuzz(ShopTest::shop);
 * }
 * }</pre>
 */
@NullMarked
public final class Heddle {
    private Heddle() {}

    /**
     * Runs the scenario's saved schedules and then 1,000 random executions.
     *
     * @param scenario a method reference or a lambda; must not capture variables, because Heddle reloads its class
     * @throws AssertionError if an invariant is violated. The message contains an explanation, the shortest schedule
     *     found, and the command that replays it.
     */
    public static void fuzz(ScenarioSupplier scenario) {
        settings().fuzz(scenario);
    }

    /** Returns customizable settings, as in {@code Heddle.settings().seed(7).faults(CRASH).fuzz(ShopTest::shop)}. */
    public static Fuzzer settings() {
        return new CheckSettings();
    }
}
