package defects;

import static defects.LoopbackCluster.CONTROL;

import java.time.Duration;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.Receptionist.Listing;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/**
 * An actor registers with the receptionist and subscribes to it, which stops the receptionist. Control: a message
 * adapter.
 */
public final class ReceptionistStops {
    private static final ServiceKey<Listing> PEER = ServiceKey.create(Listing.class, "peer");

    private ReceptionistStops() {}

    public static void main(String[] arguments) {
        LoopbackCluster.report("the receptionist has stopped", ReceptionistStops::run);
    }

    private static boolean run() throws Exception {
        LoopbackCluster cluster = new LoopbackCluster("", system -> {});
        cluster.start(1, 1);
        Adapter.spawn(cluster.node(1), peer(), "peer");
        Thread.sleep(5_000);
        return cluster.node(1).actorSelection("/system/clusterReceptionist").resolveOne(Duration.ofSeconds(5))
                .handle((receptionist, notFound) -> notFound != null).toCompletableFuture().get();
    }

    private static Behavior<Listing> peer() {
        return Behaviors.setup(context -> {
            var subscriber = CONTROL ? context.messageAdapter(Listing.class, listing -> listing) : context.getSelf();
            context.getSystem().receptionist().tell(Receptionist.register(PEER, context.getSelf()));
            context.getSystem().receptionist().tell(Receptionist.subscribe(PEER, subscriber));
            return Behaviors.ignore();
        });
    }
}
