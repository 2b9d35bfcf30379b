package dev.heddle.examples.correct;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PARTITION;
import static dev.heddle.api.Fault.SHUTDOWN;
import static dev.heddle.api.Property.acknowledgedCommandsSurvive;
import static dev.heddle.api.Property.staysAvailable;
import static dev.heddle.api.pekko.Actors.cluster;
import static dev.heddle.api.pekko.Actors.typedRef;

import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Scenario;
import java.time.Duration;

/** Cluster Sharding with persistent entities, in three configurations. */
public final class ShardedBooks {
    private ShardedBooks() {}

    static Scenario plain() {
        return books(Duration.ofMinutes(1));
    }

    static Scenario remembered() {
        return books(Duration.ofMinutes(1))
                .config("pekko.cluster.sharding { remember-entities = on, remember-entities-store = eventsourced }")
                .config("pekko.cluster.sharding { journal-plugin-id = jdbc-journal }")
                .config("pekko.cluster.sharding { snapshot-plugin-id = jdbc-snapshot-store }");
    }

    /** The lease of a crashed resolver expires after two minutes. */
    static Scenario leaseMajority() {
        return books(Duration.ofMinutes(4)).config("""
                pekko.cluster.split-brain-resolver {
                  active-strategy = lease-majority
                  lease-majority.lease-implementation = "pekko.coordination.lease.kubernetes"
                }""");
    }

    private static ProcessScenario books(Duration within) {
        return cluster(3, Daybook::startSharded)
                .clientsAsk((rng, client) -> {
                    int entry = rng.number();
                    return Daybook.addressed(entry, new Daybook.Post(entry, typedRef(client)));
                })
                .check(staysAvailable(within), acknowledgedCommandsSurvive(within, Daybook.shardedReadBacks()))
                .tolerates(CRASH, PARTITION, SHUTDOWN);
    }
}
