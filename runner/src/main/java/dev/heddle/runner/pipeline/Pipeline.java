package dev.heddle.runner.pipeline;

import dev.heddle.harness.world.error.HookError;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The stages after a search, for scenarios and for existing tests: verify, minimize, explain and save. No failure is
 * lost if the run is stopped or one of the last three stages hits an error.
 *
 * @param stopped returns true if the run has to end early
 * @param notes receives a message for each stage that fails
 */
public record Pipeline(BooleanSupplier stopped, Consumer<String> notes) {
    /**
     * Runs the stages. Failures are verified first, unless they defer that until they have been minimized.
     *
     * @param verified receives each failure after its verification, whatever the result
     */
    public <C extends Counterexample> void run(List<C> failures, Consumer<C> verified) {
        List<C> repeatable = failures.stream().filter(Counterexample::verify).toList();
        failures.forEach(verified);
        for (C failure : repeatable) {
            attempt(failure, Counterexample::minimize, "minimized");
            attempt(failure, Counterexample::explain, "explained");
            attempt(failure, Counterexample::save, "shown on a report page");
        }
    }

    private void attempt(Counterexample failure, Consumer<Counterexample> stage, String participle) {
        try {
            if (!stopped.getAsBoolean()) {
                stage.accept(failure);
            }
        } catch (HookError | RuntimeException e) {
            notes.accept(Objects.toString(failure.schedule(), "a failure") + " could not be " + participle + ": " + e);
        }
    }
}
