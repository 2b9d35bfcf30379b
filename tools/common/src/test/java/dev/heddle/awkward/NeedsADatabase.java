package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A class whose fixture cannot be controlled. */
class NeedsADatabase {
    @BeforeAll
    static void startContainer() throws IOException {
        new ProcessBuilder("docker", "run", "postgres").start();
    }

    @Test
    void readsARow() {
        assertEquals(4, 2 + 2);
    }
}
