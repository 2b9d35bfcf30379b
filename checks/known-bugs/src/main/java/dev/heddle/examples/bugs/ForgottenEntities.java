package dev.heddle.examples.bugs;

import static dev.heddle.api.EventKind.RECOVER;
import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.akka.Actors.entities;

import dev.heddle.api.Scenario;
import java.time.Duration;
import java.util.TreeSet;

/**
 * Remembered entities are not restarted after a crash.
 *
 * <p>The remember-entities store saves stale snapshots that contain only the entities known when the store started.
 */
final class ForgottenEntities {
    private ForgottenEntities() {}

    static Scenario scenario() {
        return Doors.scenario("""
                # If the seed node crashes before the others know each other, no version of Akka recovers.
                akka.cluster.min-nr-of-members = 3
                akka.cluster.sharding {
                  remember-entities = on
                  remember-entities-store = eventsourced
                  snapshot-after = 1
                  journal-plugin-id = akka.persistence.journal.inmem
                  snapshot-plugin-id = snapshots
                }
                snapshots.class = DatabaseOfAllNodes
                """)
                .eventually("doors-return", Duration.ofMinutes(1), TreeSet<String>::new, (seen, states) -> {
                    seen.addAll(entities(states));
                    return entities(states).containsAll(seen);
                })
                // One crash is enough. A series of restarts reaches other defects, which 2.6.21 has too.
                .tolerates(CRASH).weight(RECOVER, 0);
    }
}
