package dev.heddle.awkward;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** A test that loops for ever if it draws a certain number, as it does in the default schedule. */
class RacyLoop {

    @Test
    void dependsOnChance() {
        int drawn = new Random().nextInt(10);
        while (drawn == 0) {
            drawn *= 2;
        }
    }
}
