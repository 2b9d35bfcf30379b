package dev.heddle.examples.explanations;

import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.ReceiveTimeout;
import akka.cluster.sharding.ClusterSharding;
import akka.cluster.sharding.ClusterShardingSettings;
import akka.cluster.sharding.ShardRegion;
import akka.persistence.AbstractPersistentActor;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.akka.Actors;
import java.io.Serializable;
import java.time.Duration;

/** An entity whose PoisonPill overtakes the journal's reply (thread 1209 of the Akka forum). */
class PassivatedCustomer {
    public record Order(String customer, int amount) implements Serializable {}

    public record Ordered(String customer, int amount) implements Serializable {}

    static class Customer extends AbstractPersistentActor {
        private final Object stopMessage;
        private int total;

        Customer(boolean poisonPill) {
            stopMessage = poisonPill ? PoisonPill.getInstance() : "stop";
            getContext().setReceiveTimeout(Duration.ofMillis(2));
        }

        @Override
        public String persistenceId() {
            return "customer-" + getSelf().path().name();
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder().match(Ordered.class, ordered -> total += ordered.amount()).build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Order.class, order -> persist(new Ordered(order.customer(), order.amount()), ordered -> {
                        total += ordered.amount();
                        getSender().tell(ordered, getSelf());
                    }))
                    .match(ReceiveTimeout.class,
                            timeout -> getContext().getParent().tell(new ShardRegion.Passivate(stopMessage), getSelf()))
                    .matchEquals("stop", stop -> getContext().stop(getSelf()))
                    .build();
        }
    }

    static Scenario scenario(Setup setup) {
        boolean poisonPill = setup.bug("poison-pill", "an idle persistent entity passivates with PoisonPill");
        return Actors.cluster(1, system -> ClusterSharding.get(system.classicSystem()).start("customer",
                Props.create(Customer.class, () -> new Customer(poisonPill)),
                ClusterShardingSettings.create(system.classicSystem()),
                new ShardRegion.HashCodeMessageExtractor(10) {
                    @Override
                    public String entityId(Object message) {
                        return message instanceof Order order ? order.customer() : null;
                    }
                }))
                .config("akka.actor.allow-java-serialization = on\n"
                        + "akka.actor.warn-about-java-serializer-usage = off\n"
                        + "akka.persistence.journal.plugin = akka.persistence.journal.inmem")
                .clientsSend(rng -> new Order("c" + rng.between(1, 2), rng.between(1, 9)))
                .check(Property.repliesToEachCommand(Duration.ofMinutes(1)));
    }
}
