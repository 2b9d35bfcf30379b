package dev.heddle.harness.search.plan.random;

import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;

/**
 * A random execution with its settings.
 *
 * @param purpose a phrase that describes the execution if it fails; empty if its number says everything
 */
record PlannedExecution(NumberedExecution execution, FuzzSettings settings, String purpose) {}
