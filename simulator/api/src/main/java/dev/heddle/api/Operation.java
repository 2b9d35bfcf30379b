package dev.heddle.api;

/**
 * One operation of a {@link ClientWorkload}, or one action of its operator.
 *
 * @param type {@code append}, {@code read}, {@code write}, {@code compare-and-set}, {@code add}, {@code enqueue},
 *     {@code dequeue}, or the name of an action
 * @param key the 1-based number of the list, register, set or queue; see {@link ClientWorkload#keys}
 * @param value the positive number to store, which no other operation of the execution stores; otherwise 0
 * @param expected the value that a {@code compare-and-set} replaces; otherwise 0
 * @param member the name of the node that an action is about, such as the next leader; otherwise an empty string
 */
public record Operation(String type, int key, int value, int expected, String member) {
    /** The code that performs an operation. It runs on a thread of its own, and may block. */
    @FunctionalInterface
    public interface Performer {
        /** Returns the result. An exception, such as a timeout, leaves the outcome unknown. */
        Result perform(Operation operation) throws Exception;
    }
}
