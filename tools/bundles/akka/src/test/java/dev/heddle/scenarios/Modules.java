package dev.heddle.scenarios;

import akka.ConfigurationException;
import akka.actor.AbstractActor;
import akka.actor.Actor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.cluster.sharding.ClusterSharding;
import akka.io.Tcp;
import akka.stream.Materializer;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import java.time.Duration;
import java.util.function.Consumer;

/** Actors that use Akka's modules: streams, cluster and sockets. */
public final class Modules extends Cases {
    public Modules() {
        onGo("none", me -> reply(me, "done"));
        onGo("stream", me -> answer(me, Source.range(1, 3).async(), Materializer.matFromSystem(system(me))));
        onGo("ownStream", me -> answer(me, Source.range(1, 3).throttle(1, Duration.ofSeconds(1)),
                Materializer.createMaterializer(me.getContext())));
        onGo("cluster", me -> Cluster.get(system(me)));
        onGo("withoutCluster", me -> {
            try {
                Cluster.get(system(me));
            } catch (ConfigurationException e) {
                reply(me, "alone");
            }
        });
        onGo("sharding", me -> ClusterSharding.get(system(me)));
        onGo("sockets", me -> Tcp.get(system(me)));
        onGo("withoutDirectory", me -> systemActor(me, WithoutDirectory.class).tell("work", me.getSelf()));
        onGo("overwhelmed", me -> systemActor(me, Overwhelmed.class).tell("work", me.getSelf()));
    }

    private void onGo(String name, Consumer<Scripted> body) {
        add(name, node -> (me, m) -> {
            if (m.equals("go")) {
                body.accept(me);
            }
        });
    }

    private static ActorSystem system(Scripted me) {
        return me.getContext().getSystem();
    }

    private static void answer(Scripted me, Source<Integer, ?> numbers, Materializer materializer) {
        ActorRef asker = me.getSender();
        numbers.runWith(Sink.seq(), materializer).thenAccept(all -> asker.tell(all.toString(), me.getSelf()));
    }

    /** Creates one of Akka's own actors, as extensions do. */
    private static ActorRef systemActor(Scripted me, Class<? extends Actor> type) {
        return ((ExtendedActorSystem) system(me)).systemActorOf(Props.create(type), "test");
    }

    /** Cannot start. */
    static final class WithoutDirectory extends AbstractActor {
        WithoutDirectory() {
            throw new IllegalStateException("no directory");
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().build();
        }
    }

    /** Starts, and fails at its first message. */
    static final class Overwhelmed extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(request -> {
                throw new IllegalStateException("too much");
            }).build();
        }
    }
}
