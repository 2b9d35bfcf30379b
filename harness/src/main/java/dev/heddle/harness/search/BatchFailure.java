package dev.heddle.harness.search;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** A failure, with the batch that has found it. */
public record BatchFailure(BatchId batch, FailingExecution failing) {
    private static final long BEFORE_ALL = -1;

    /**
     * Returns the failures of an earlier release of Heddle. They keep their order, and precede all batches of this
     * release, so that none of its failures displaces them.
     */
    public static List<BatchFailure> inherited(List<BatchFailure> earlier) {
        List<BatchFailure> sorted = earlier.stream().sorted(Comparator.comparing(BatchFailure::batch)).toList();
        return IntStream.range(0, sorted.size())
                .mapToObj(i -> new BatchFailure(new BatchId(BEFORE_ALL, i), sorted.get(i).failing)).toList();
    }

    public boolean isInherited() {
        return batch.number() == BEFORE_ALL;
    }
}
