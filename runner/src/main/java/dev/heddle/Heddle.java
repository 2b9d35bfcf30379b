package dev.heddle;

import dev.heddle.api.Check;
import dev.heddle.api.ScenarioSupplier;
import dev.heddle.runner.check.CheckSettings;

/**
 * Checks scenarios from any test framework, or from a {@code main} method:
 *
 * <pre>{@code
 * @Test
 * void sellsOnlyWhatThereIs() {
 *     Heddle.check(ShopTest::shop);
 * }
 * }</pre>
 */
public final class Heddle {
    private Heddle() {}

    /**
     * Runs the scenario's saved schedules and then 1,000 random executions.
     *
     * @param scenario a method reference or a lambda; must not capture variables, because Heddle reloads its class
     * @throws AssertionError if an invariant is violated. The message contains an explanation, the shortest schedule
     *     found, and the command that replays it.
     */
    public static void check(ScenarioSupplier scenario) {
        settings().check(scenario);
    }

    /** Returns settings to change, as in {@code Heddle.settings().seed(7).faults(CRASH).check(ShopTest::shop)}. */
    public static Check settings() {
        return new CheckSettings();
    }
}
