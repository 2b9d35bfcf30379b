package dev.heddle.examples.bugs;

import static dev.heddle.api.akka.Actors.cluster;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.Props;
import akka.cluster.sharding.ClusterSharding;
import akka.cluster.sharding.ShardRegion.HashCodeMessageExtractor;
import dev.heddle.api.Scenario;

/** A sharded entity that replies to every command, with factories for three-node cluster scenarios that use it. */
final class Doors extends AbstractActor {
    private Doors() {}

    @Override
    public Receive createReceive() {
        return receiveBuilder().match(String.class, door -> getSender().tell(door + " is open", getSelf())).build();
    }

    static Scenario scenario(String config) {
        return scenario(9, 3, config);
    }

    static Scenario scenario(int doors, int shards, String config) {
        return cluster(3, system -> region(shards, ClusterSharding.get(system.classicSystem())))
                .clientsSend(rng -> "door" + rng.between(1, doors))
                .config(config);
    }

    private static ActorRef region(int shards, ClusterSharding sharding) {
        Props door = Props.create(Doors.class, Doors::new);
        return sharding.start("Door", door, new HashCodeMessageExtractor(shards) {
            @Override
            public String entityId(Object door) {
                return (String) door;
            }
        });
    }
}
