package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests without concurrency, most of which still differ from run to run. */
public class Varying {
    private static final class Key {}

    @Test
    void formats() {
        assertEquals("2 keys", List.of(new Key(), new Key()).stream().filter(key -> key != null).count() + " keys");
    }

    @Test
    void readsTheClock() {
        assertTrue(Instant.now().isAfter(Instant.EPOCH));
    }

    @Test
    void tossesACoin() {
        assertTrue(new Random().nextBoolean());
    }

    @Test
    void reliesOnTheOrderOfASet() {
        assertEquals("a", Set.of("a", "b").iterator().next());
    }

    @Test
    void reliesOnIdentityHashes() {
        List<Key> keys = List.of(new Key(), new Key());
        assertEquals(keys, List.copyOf(new HashSet<>(keys)));
    }
}
