package dev.heddle.examples.cluster;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PARTITION;
import static dev.heddle.api.Fault.SERVICE;
import static dev.heddle.api.pekko.Actors.cluster;
import static dev.heddle.api.pekko.Actors.typedRef;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Result;
import dev.heddle.api.Scenario;
import dev.heddle.examples.cluster.WaitingList.Customers;
import dev.heddle.examples.cluster.WaitingList.Join;
import dev.heddle.examples.cluster.WaitingList.Show;
import java.time.Duration;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sharded waiting lists, tested with the ready-made list workload instead of properties of their own. */
@Tag("long")
class WaitingListTest {
    private static Scenario waitingLists(boolean repliesEarly) {
        ClientWorkload lists = ClientWorkload.list().keys(3).everyNodeServes().recoversWithin(Duration.ofMinutes(2))
                .asMessages((op, client) -> new ShardingEnvelope<>("show" + op.key(),
                        op.type().equals("append") ? new Join(op.value(), typedRef(client))
                                : new Show(typedRef(client))),
                        reply -> Result.ok(((Customers) reply).numbers()));
        return cluster(3, system -> ClusterSharding.get(system)
                .init(Entity.of(WaitingList.KEY, entity -> new WaitingList(entity.getEntityId(), repliesEarly))))
                .config("pekko.cluster.seed-nodes = []")
                .workload(lists)
                .tolerates(CRASH, PARTITION, SERVICE).accepts("known defect second-failure");
    }

    @Test
    void theListsAreLinearizable() {
        Heddle.settings().executions(10).fuzz(() -> waitingLists(false));
    }

    @Test
    void findsThatAnEarlyReplyCanBeLost() {
        AssertionError failure =
                assertThrows(AssertionError.class,
                        () -> Heddle.settings().executions(30).fuzz(() -> waitingLists(true)));
        assertTrue(failure.getMessage().contains("linearizability violated"), failure::getMessage);
    }
}
