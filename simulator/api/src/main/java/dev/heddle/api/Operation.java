package dev.heddle.api;

/**
 * One operation of a {@link ClientWorkload}, or one action of its operator.
 *
 * @param type the name of an {@link OperationType}, such as {@code append} or {@code read}, or of an action
 * @param key the 1-based number of the list, lock or other object; see {@link ClientWorkload#keys}
 * @param value the positive number to store or to acquire with, which no other operation has; otherwise 0
 * @param expected the value that a {@code compare-and-set} replaces, the first offset of a {@code poll}, or the value
 *     of the {@code acquire} that a {@code release} ends; otherwise 0
 * @param member the name of the node that an action is about, such as the next leader; otherwise an empty string
 */
public record Operation(String type, int key, int value, int expected, String member) {
    /** The code that performs an operation. It runs on a thread of its own, beside others, and may block. */
    @FunctionalInterface
    public interface Performer {
        /** Returns the result. An exception, such as a timeout, leaves the outcome unknown. */
        Result perform(Operation operation) throws Exception;
    }
}
