package dev.heddle.runner.pipeline;

import dev.heddle.harness.world.error.HookError;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The stages after a search, for scenarios and for existing tests: minimize, explain and save. No failure is lost if
 * the run is stopped or a stage hits an error. A stop request cuts the stages of the current failure short, so that it
 * is still explained, and skips those of the other failures.
 *
 * @param stopped returns true if the run has to end early
 * @param notes receives a message for each stage that fails
 */
public record Pipeline(BooleanSupplier stopped, Consumer<String> notes) {
    /** Runs the stages for a failure. */
    public void run(Counterexample failure) {
        if (stopped.getAsBoolean()) {
            return;
        }
        boolean applies = failure.screen();
        if (applies) {
            attempt(failure, Counterexample::minimize, "minimized");
            attempt(failure, Counterexample::explain, "explained");
            attempt(failure, Counterexample::save, "shown on a report page");
        }
    }

    private void attempt(Counterexample failure, Consumer<Counterexample> stage, String participle) {
        try {
            stage.accept(failure);
        } catch (HookError | RuntimeException e) {
            notes.accept(Objects.toString(failure.schedule(), "a failure") + " could not be " + participle + ": " + e);
        }
    }
}
