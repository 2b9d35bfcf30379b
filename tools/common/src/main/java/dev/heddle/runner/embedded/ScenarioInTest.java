package dev.heddle.runner.embedded;

import dev.heddle.runner.schedule.ScenarioName;

/**
 * A scenario in a test.
 *
 * @param caller a class whose loader finds the application
 */
public record ScenarioInTest(ScenarioName scenario, Class<?> caller, CallingTest test) {}
