package dev.heddle.examples.register;

import java.util.Comparator;

/**
 * A node's copy of the register.
 *
 * @param counter the version; 0 before the first write
 * @param writer the node that wrote the value; breaks ties between equal counters
 */
record Copy(int counter, String writer, String value) {
    static final Copy FIRST = new Copy(0, "", Request.NOTHING);

    private static final Comparator<Copy> AGE = Comparator.comparingInt(Copy::counter).thenComparing(Copy::writer);

    boolean newerThan(Copy other) {
        return AGE.compare(this, other) > 0;
    }
}
