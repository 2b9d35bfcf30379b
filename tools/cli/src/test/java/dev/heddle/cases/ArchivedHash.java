package dev.heddle.cases;

import dev.heddle.api.Scenario;

/** A process whose timing depends on the hash of a JDK class, which comes from the JVM's class archive. */
public final class ArchivedHash {
    Scenario scenario() {
        return Scenario.processes(1, () -> {
            while (true) {
                Thread.sleep(100, String.class.hashCode() % 1_000_000);
            }
        });
    }
}
