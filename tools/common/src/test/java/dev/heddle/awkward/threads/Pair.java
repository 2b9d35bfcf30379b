package dev.heddle.awkward.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** A multi-JVM spec with an assertion that fails on another thread of its second JVM. */
public abstract class Pair {
    @Test
    void isAlwaysTheFirst() throws InterruptedException {
        Thread checker = new Thread(() -> assertEquals(0, Integer.getInteger("multinode.index")));
        checker.start();
        checker.join();
    }
}
