package dev.heddle.conformance.akka.patterns;

import static dev.heddle.conformance.akka.Reactions.PATIENCE;
import static dev.heddle.conformance.akka.Reactions.answer;
import static dev.heddle.conformance.akka.Reactions.echo;
import static dev.heddle.conformance.akka.Reactions.props;
import static dev.heddle.conformance.akka.Reactions.reply;
import static dev.heddle.conformance.akka.Reactions.tell;

import akka.actor.ActorRef;
import akka.actor.Props;
import akka.routing.BroadcastPool;
import akka.routing.ConsistentHashingPool;
import akka.routing.FromConfig;
import akka.routing.RoundRobinGroup;
import akka.routing.RoundRobinPool;
import akka.routing.ScatterGatherFirstCompletedPool;
import akka.routing.TailChoppingGroup;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The classic routers on one node. */
final class ClassicRouters {
    private ClassicRouters() {}

    /** Returns an actor that replies with its own name. */
    private static Props routee() {
        return props((context, message) -> reply(context, context.getSelf().path().name()));
    }

    /** Returns the number of routees that reply to these messages. */
    private static int routeesUsed(ActorRef router, Object... messages) throws Exception {
        Set<Object> names = new HashSet<>();
        for (Object message : messages) {
            names.add(answer(router, message));
        }
        return names.size();
    }

    @Allows("3")
    static Object roundRobinPool(Host host) throws Exception {
        return routeesUsed(host.actor(new RoundRobinPool(3).props(routee())), 1, 2, 3, 4);
    }

    @Allows(value = "2", config = "akka { actor.deployment./pool { router = round-robin-pool, nr-of-instances = 2 } }")
    static Object poolFromConfig(Host host) throws Exception {
        return routeesUsed(host.system().actorOf(FromConfig.getInstance().props(routee()), "pool"), 1, 2, 3);
    }

    @Allows("2")
    static Object roundRobinGroup(Host host) throws Exception {
        host.system().actorOf(routee(), "a");
        host.system().actorOf(routee(), "b");
        return routeesUsed(host.actor(new RoundRobinGroup(List.of("/user/a", "/user/b")).props()), 1, 2, 3);
    }

    @Allows("1")
    static Object consistentHashing(Host host) throws Exception {
        ActorRef router = host.actor(new ConsistentHashingPool(3).withHashMapper(message -> "key").props(routee()));
        return routeesUsed(router, 1, 2, 3);
    }

    @Allows("news news news")
    static Object broadcast(Host host) throws Exception {
        Events events = new Events();
        tell(host.actor(new BroadcastPool(3).props(events.recorder())), "news");
        return events.inOrder(3);
    }

    @Allows("hello")
    static Object scatterGather(Host host) throws Exception {
        return answer(host.actor(new ScatterGatherFirstCompletedPool(3, PATIENCE).props(echo())), "hello");
    }

    @Allows("talker")
    static Object tailChopping(Host host) throws Exception {
        host.system().actorOf(Props.empty(), "silent");
        host.system().actorOf(routee(), "talker");
        var group = new TailChoppingGroup(List.of("/user/silent", "/user/talker"), PATIENCE, Duration.ofMillis(20));
        return answer(host.actor(group.props()), "hello");
    }
}
