package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that fail in the default schedule, and that no change of the interleaving can fix. */
public class UnluckyDraw {
    @Test
    void sometimes() {
        assertEquals(0, new Random().nextInt(5));
    }

    @Test
    void always() {
        assertEquals(5, new Random().nextInt(5));
    }
}
