package dev.heddle.examples.scoreboard.races;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A reload replaces a user and a password with putAll on a ConcurrentHashMap, while a login copies the map.
 * Neither call is atomic, but the race requires a context switch inside the JDK.
 */
class HalfReloadedConfig extends RacyTests {
    private final Map<String, String> config = new ConcurrentHashMap<>(Map.of("user", "old", "password", "old"));

    @Override
    void check(boolean fixed) throws Exception {
        AtomicReference<Map<String, String>> used = new AtomicReference<>();
        together(() -> {
            synchronized (fixed ? this : new Object()) {
                config.putAll(Map.of("user", "new", "password", "new"));
            }
        }, () -> {
            synchronized (fixed ? this : new Object()) {
                used.set(Map.copyOf(config));
            }
        });
        assertEquals(used.get().get("user"), used.get().get("password"));
    }
}
