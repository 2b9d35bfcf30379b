package dev.heddle.awkward;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests whose set-up throws. */
public class BrokenFixture {
    @BeforeAll
    static void connect() {
        throw new IllegalStateException("no licence");
    }

    @Test
    void reads() {}

    @Test
    void writes() {}
}
