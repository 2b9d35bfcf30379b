package dev.heddle.harness.search.serial;

import dev.heddle.harness.search.sweep.Matrix;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Some related trials. Their scripts may depend on what earlier ones show.
 *
 * @param runs an estimate of the number of scripts
 * @param begin queues the first scripts, given the lab and the receiver of the sweep's cells
 */
record Inquiry(int runs, BiConsumer<TrialLab, Consumer<Matrix.Cell>> begin) {}
