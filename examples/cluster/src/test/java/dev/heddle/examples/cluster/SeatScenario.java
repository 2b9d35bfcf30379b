package dev.heddle.examples.cluster;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PARTITION;
import static dev.heddle.api.pekko.Actors.cluster;
import static dev.heddle.api.pekko.Actors.typedRef;

import dev.heddle.api.Scenario;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;

/** Three nodes with sharded seats, each of which must be sold only once. */
final class SeatScenario {
    static Scenario persistent() {
        return seats(Seat::create);
    }

    /** A seat forgets its customer when it moves to another node. */
    static Scenario inMemory() {
        return seats(Seat::inMemory);
    }

    static Scenario seats(Function<String, Behavior<Book>> seat) {
        return cluster(3,
                system -> ClusterSharding.get(system).init(Entity.of(Seat.KEY, e -> seat.apply(e.getEntityId()))))
                .clientsAsk((rng, client) -> new ShardingEnvelope<>(
                        "seat" + rng.between(1, 3), new Book("customer" + rng.between(1, 9), typedRef(client))))
                .always("sold-once", s -> s.replies(Booked.class).stream().distinct().map(Booked::seat).distinct()
                        .count() == s.replies(Booked.class).stream().distinct().count())
                .tolerates(CRASH, PARTITION);
    }
}
