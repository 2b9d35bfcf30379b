package dev.heddle.system.scenario;

import dev.heddle.api.ScenarioSpec;
import dev.heddle.harness.search.plan.SearchExtension;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** An extension that also sends a part of a scenario's commands. */
@NullMarked
public interface ScenarioExtension extends SearchExtension {
    /**
     * Returns the scenario's request file or its commands in order, if this extension sends them.
     *
     * @throws IllegalArgumentException if the file cannot be read
     */
    default Optional<ListClient.Factory> listOf(ScenarioSpec scenario) {
        return Optional.empty();
    }
}
