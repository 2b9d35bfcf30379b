package dev.heddle.harness.search;

/**
 * The place of a batch in a search. Of several failures, that of the first batch in the natural order is reported.
 *
 * @param number the number of the batch, and of the random execution that it accompanies
 * @param planner the 0-based position of its planner in the search's list
 */
public record BatchId(long number, int planner) implements Comparable<BatchId> {
    static final BatchId AFTER_ALL = new BatchId(Long.MAX_VALUE, Integer.MAX_VALUE);

    @Override
    public int compareTo(BatchId other) {
        return number == other.number ? Integer.compare(planner, other.planner) : Long.compare(number, other.number);
    }
}
