package trips;

import com.typesafe.config.ConfigFactory;
import dev.heddle.api.Scenario;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.pattern.Patterns;

/** A node that joins a cluster, and asks an actor on the other member. */
final class PekkoClusterTrip {
    private static final String SEED = "pekko://trip@" + RoundTrips.PEER + ":17355";

    static Scenario scenario() {
        return RoundTrips.callingPeer(PekkoClusterTrip::call, PekkoClusterTrip::serve);
    }

    private static String call() throws Exception {
        ActorSystem system = Member.SYSTEM;
        CountDownLatch joined = new CountDownLatch(1);
        Cluster.get(system).registerOnMemberUp(joined::countDown);
        joined.await();
        return (String) Patterns.ask(system.actorSelection(SEED + "/user/responder"), "ping", Duration.ofSeconds(10))
                .toCompletableFuture().get();
    }

    private static void serve() {
        start(RoundTrips.PEER).actorOf(Props.create(Responder.class, Responder::new), "responder");
    }

    private static ActorSystem start(String host) {
        return ActorSystem.create("trip", ConfigFactory.parseString("""
                pekko.actor.provider = cluster
                pekko.remote.artery.canonical.hostname = %s
                pekko.cluster.seed-nodes = ["%s"]
                """.formatted(host, SEED)));
    }

    /** The holder of the calling node's actor system, which all requests share. */
    private static final class Member {
        static final ActorSystem SYSTEM = start("app");
    }

    private static final class Responder extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(request -> getSender().tell(RoundTrips.REPLY, getSelf())).build();
        }
    }
}
