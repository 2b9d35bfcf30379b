package dev.heddle.harness.search;

import dev.heddle.harness.world.error.StartFailure;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** The most severe failed start of each process, and of those the one in the first batch. Thread-safe. */
final class StartFailures {
    private static final Comparator<InBatch> PRECEDENCE =
            Comparator.comparing((InBatch one) -> one.start.effect()).thenComparing(InBatch::batch);

    private final Map<String, InBatch> byProcess = new TreeMap<>();

    private record InBatch(BatchId batch, StartFailure start) {}

    synchronized void add(BatchId batch, StartFailure start) {
        byProcess.merge(start.process(), new InBatch(batch, start), BinaryOperator.minBy(PRECEDENCE));
    }

    synchronized List<StartFailure> list() {
        return byProcess.values().stream().map(InBatch::start).toList();
    }
}
