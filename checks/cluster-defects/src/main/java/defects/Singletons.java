package defects;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.singleton.ClusterSingletonManager;
import org.apache.pekko.cluster.singleton.ClusterSingletonManagerSettings;

/** A cluster singleton, and the count of its instances on all nodes. */
final class Singletons {
    private static final Duration CLEAN_UP = Duration.ofSeconds(1);

    private final AtomicInteger running = new AtomicInteger();
    private volatile boolean ranTwice;

    void startManager(ActorSystem system) {
        system.actorOf(ClusterSingletonManager.props(
                Props.create(Job.class, Job::new), "end", ClusterSingletonManagerSettings.create(system)), "job");
    }

    /** Returns true if two instances have run at the same time. */
    boolean ranTwice() {
        return ranTwice;
    }

    /** The singleton. It needs a moment to clean up before it stops. */
    private final class Job extends AbstractActorWithTimers {
        private final String node = LoopbackCluster.name(getContext().getSystem());

        @Override
        public void preStart() {
            LoopbackCluster.note("the singleton starts on " + node);
            if (running.incrementAndGet() > 1) {
                ranTwice = true;
            }
        }

        @Override
        public void postStop() {
            running.decrementAndGet();
            LoopbackCluster.note("the singleton stops on " + node);
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("end", end -> getTimers().startSingleTimer(end, PoisonPill.getInstance(), CLEAN_UP))
                    .match(Duration.class, work -> Thread.sleep(work.toMillis()))
                    .matchEquals("ping", ping -> getSender().tell("pong", getSelf()))
                    .build();
        }
    }
}
