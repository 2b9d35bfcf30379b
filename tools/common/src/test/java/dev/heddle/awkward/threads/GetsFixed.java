package dev.heddle.awkward.threads;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** A test with a question, before and after the fix of an assertion that sometimes fails on another thread. */
class GetsFixed {
    @Test
    void before() {
        new Thread(() -> Integer.parseInt("one")).start();
        new Thread(() -> assertTrue(new Random().nextBoolean())).start();
    }

    @Test
    void after() {
        new Thread(() -> Integer.parseInt("one")).start();
    }
}
