package dev.heddle.examples.correct;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PARTITION;
import static dev.heddle.api.Fault.SHUTDOWN;
import static dev.heddle.api.Property.acknowledgedCommandsSurvive;
import static dev.heddle.api.Property.staysAvailable;
import static dev.heddle.api.pekko.Actors.cluster;
import static dev.heddle.api.pekko.Actors.typedRef;

import dev.heddle.api.ProcessScenario;
import dev.heddle.api.ReadBack;
import dev.heddle.api.Scenario;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;

/** A persistent cluster singleton, with and without a lease. */
public final class SingletonBook {
    private SingletonBook() {}

    static Scenario plain() {
        return book(Duration.ofMinutes(1));
    }

    /** The lease of a crashed node expires after two minutes. */
    static Scenario leased() {
        return book(Duration.ofMinutes(4))
                .config("pekko.cluster.singleton.use-lease = \"pekko.coordination.lease.kubernetes\"");
    }

    private static ActorRef<Daybook.Command> start(ActorSystem<?> system) {
        return ClusterSingleton.get(system)
                .init(SingletonActor.of(Behaviors.setup(context -> new Daybook("only")), "book"));
    }

    private static ProcessScenario book(Duration within) {
        ReadBack.Acknowledgements readBacks = ReadBack.after(Daybook.Post.class, String.class, Daybook.POSTED::equals,
                (post, reply, client) -> new ReadBack(
                        new Daybook.Find(post.entry(), typedRef(client)), Daybook.POSTED::equals));
        return cluster(3, SingletonBook::start)
                .clientsAsk((rng, client) -> new Daybook.Post(rng.number(), typedRef(client)))
                .check(staysAvailable(within), acknowledgedCommandsSurvive(within, readBacks))
                .tolerates(CRASH, PARTITION, SHUTDOWN);
    }
}
