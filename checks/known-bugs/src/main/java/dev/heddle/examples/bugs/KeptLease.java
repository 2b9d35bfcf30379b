package dev.heddle.examples.bugs;

import static dev.heddle.api.Property.repliesToEachCommand;

import dev.heddle.api.Scenario;
import java.time.Duration;

/**
 * A shard that has moved to another node never responds.
 *
 * <p>With {@code use-lease}, only the owner of a lease may run a shard. When a node joins, shards move there, but the
 * old node keeps their leases.
 */
final class KeptLease {
    private KeptLease() {}

    static Scenario scenario() {
        return Doors.scenario("akka.cluster.sharding.use-lease = akka.coordination.lease")
                .check(repliesToEachCommand(Duration.ofMinutes(1)));
    }
}
