package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A class that skips itself if a program is missing. */
class OptionalDatabase {

    @BeforeAll
    static void requireDatabase() {
        try {
            new ProcessBuilder("no-such-database").start();
        } catch (IOException missing) {
            Assumptions.abort("there is no database");
        }
    }

    @Test
    void readsARow() {
        assertEquals(4, 2 + 2);
    }
}
