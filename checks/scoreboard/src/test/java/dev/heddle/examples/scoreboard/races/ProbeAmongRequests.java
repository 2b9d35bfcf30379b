package dev.heddle.examples.scoreboard.races;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Each of 40 requests marks a service as ready and then registers its route. A health probe that starts last must
 * run after the first mark and before any registration.
 */
class ProbeAmongRequests extends RacyTests {
    private final Map<String, String> routes = new ConcurrentHashMap<>();
    private final AtomicBoolean ready = new AtomicBoolean();

    @Override
    void check(boolean fixed) throws Exception {
        AtomicBoolean readyWithoutRoute = new AtomicBoolean();
        List<Runnable> jobs = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            String tenant = "tenant-" + i;
            jobs.add(() -> {
                if (!fixed) {
                    ready.set(true);
                }
                // The race window is here.
                routes.put(tenant, "backend");
                ready.set(true);
            });
        }
        jobs.add(() -> readyWithoutRoute.set(ready.get() && routes.isEmpty()));
        together(jobs.toArray(Runnable[]::new));
        assertFalse(readyWithoutRoute.get());
    }
}
