package dev.heddle.examples.guarantees;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Scenario;
import dev.heddle.examples.guarantees.Wire.Request;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.pubsub.DistributedPubSub;
import org.apache.pekko.cluster.pubsub.DistributedPubSubMediator;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;

/**
 * A message for a group reaches at most one of its subscribers, and all nodes learn of all subscriptions. Each node
 * publishes its requests to the other two, which pass them on to a persistent list.
 */
public final class PublishSubscribe {
    private PublishSubscribe() {}

    static Scenario scenario() {
        return Clusters.serving(ClientWorkload.list(), PublishSubscribe::start);
    }

    private static ActorRef<Request> start(ActorSystem<?> system) {
        ActorRef<ShardingEnvelope<Request>> lists = NumberList.startSharded(system);
        ActorRef<Object> subscriber = system.systemActorOf(Behaviors.receiveMessage(message -> {
            if (message instanceof Request request) {
                lists.tell(new ShardingEnvelope<>("only", request));
            }
            return Behaviors.same();
        }), "subscriber", Props.empty());
        String self = Clusters.hostOf(system);
        var mediator = DistributedPubSub.get(system.classicSystem()).mediator();
        var classicSubscriber = Adapter.toClassic(subscriber);
        Clusters.HOSTS.stream().filter(host -> !host.equals(self)).forEach(topic -> mediator
                .tell(new DistributedPubSubMediator.Subscribe(topic, "workers", classicSubscriber), classicSubscriber));
        return Clusters.front(system,
                request -> mediator.tell(new DistributedPubSubMediator.Publish(self, request, true),
                        classicSubscriber));
    }
}
