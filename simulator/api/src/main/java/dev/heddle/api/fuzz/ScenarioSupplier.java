package dev.heddle.api.fuzz;

import dev.heddle.api.Scenario;
import java.io.Serializable;

/**
 * A method or lambda that returns a scenario. Serializable, so that Heddle can find the method again after it has
 * reloaded the application's classes.
 */
@FunctionalInterface
public interface ScenarioSupplier extends Serializable {
    /** Returns a new scenario. */
    Scenario scenario() throws Exception;
}
