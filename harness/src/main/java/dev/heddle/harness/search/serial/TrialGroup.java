package dev.heddle.harness.search.serial;

import dev.heddle.harness.search.sweep.Matrix;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Some related trials. Their scripts may depend on what earlier ones show.
 *
 * @param runs an estimate of the number of scripts
 * @param begin queues the first scripts, given the runner and the receiver of the sweep's cells
 */
record TrialGroup(int runs, BiConsumer<TrialRunner, Consumer<Matrix.Cell>> begin) {}
