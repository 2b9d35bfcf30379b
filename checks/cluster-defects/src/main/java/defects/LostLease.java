package defects;

import static defects.LoopbackCluster.CONTROL;
import static defects.LoopbackCluster.note;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.singleton.ClusterSingletonProxy;
import org.apache.pekko.cluster.singleton.ClusterSingletonProxySettings;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.pattern.Patterns;

/** A singleton loses its lease and gets it back, but its proxy never finds it again. Control: a new proxy is used. */
public final class LostLease {
    private static final String CONFIG = """
            pekko.cluster.singleton.use-lease = revocable
            revocable.lease-class = "%s"
            """.formatted(Revocable.class.getName());
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static volatile Consumer<Optional<Throwable>> revoke;

    private LostLease() {}

    public static void main(String[] arguments) {
        LoopbackCluster.report("the singleton runs, but its proxy does not reach it", LostLease::run);
    }

    private static boolean run() throws Exception {
        LoopbackCluster cluster = new LoopbackCluster(CONFIG, new Singletons()::startManager);
        cluster.start(1, 1);
        ActorRef proxy = startProxy(cluster.node(1));
        if (!replies(proxy)) {
            throw new IllegalStateException("the singleton has not started; see target/pekko.log");
        }
        note("the lease is lost");
        revoke.accept(Optional.empty());
        Thread.sleep(5_000);
        return !replies(CONTROL ? startProxy(cluster.node(1)) : proxy);
    }

    private static ActorRef startProxy(ActorSystem system) {
        return system.actorOf(ClusterSingletonProxy.props("/user/job", ClusterSingletonProxySettings.create(system)));
    }

    private static boolean replies(ActorRef proxy) throws Exception {
        boolean replied = Patterns.ask(proxy, "ping", PATIENCE).handle((reply, failure) -> failure == null)
                .toCompletableFuture().get();
        note(replied ? "the singleton replies" : "no reply within " + PATIENCE.toSeconds() + " seconds");
        return replied;
    }

    /** A lease that is always granted, and that the experiment can take away. */
    public static final class Revocable extends Lease {
        private final LeaseSettings settings;

        public Revocable(LeaseSettings settings) {
            this.settings = settings;
        }

        @Override
        public LeaseSettings getSettings() {
            return settings;
        }

        @Override
        public CompletionStage<Boolean> acquire() {
            return acquire(reason -> {});
        }

        @Override
        public CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> onLost) {
            revoke = onLost;
            note("the lease is granted");
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public CompletionStage<Boolean> release() {
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public boolean checkLease() {
            return true;
        }
    }
}
