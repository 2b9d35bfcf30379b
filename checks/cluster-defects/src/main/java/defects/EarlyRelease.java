package defects;

import static defects.LoopbackCluster.CONTROL;
import static defects.LoopbackCluster.note;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.javadsl.Lease;

/**
 * A node leaves while its singleton is busy. It releases its lease at once, so the singleton runs twice. Control: the
 * singleton is idle.
 */
public final class EarlyRelease {
    private static final String CONFIG = """
            pekko.cluster.singleton.use-lease = exclusive
            exclusive.lease-class = "%s"
            """.formatted(Exclusive.class.getName());
    /** Half of the two minutes after which the lease of a stalled node would expire. */
    private static final Duration WORK = Duration.ofSeconds(60);

    private static final AtomicReference<String> OWNER = new AtomicReference<>();

    private EarlyRelease() {}

    public static void main(String[] arguments) {
        LoopbackCluster.report("the singleton ran twice, despite its lease", EarlyRelease::run);
    }

    private static boolean run() throws Exception {
        Singletons singletons = new Singletons();
        LoopbackCluster cluster = new LoopbackCluster(CONFIG, singletons::startManager);
        cluster.form(2);
        if (!CONTROL) {
            cluster.node(1).actorSelection("/user/job/singleton").tell(WORK, null);
        }
        note("n1 leaves");
        Cluster.get(cluster.node(1)).leave(LoopbackCluster.address(1));
        Thread.sleep(WORK.plusSeconds(5).toMillis());
        return singletons.ranTwice();
    }

    /** A lease that has one owner at a time, and never expires. */
    public static final class Exclusive extends Lease {
        private final LeaseSettings settings;

        public Exclusive(LeaseSettings settings) {
            this.settings = settings;
        }

        @Override
        public LeaseSettings getSettings() {
            return settings;
        }

        @Override
        public CompletionStage<Boolean> acquire() {
            OWNER.compareAndSet(null, settings.ownerName());
            note(settings.ownerName() + (checkLease() ? " gets the lease" : " is refused the lease"));
            return CompletableFuture.completedFuture(checkLease());
        }

        @Override
        public CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> onLost) {
            return acquire();
        }

        @Override
        public CompletionStage<Boolean> release() {
            note(settings.ownerName() + " releases the lease");
            return CompletableFuture.completedFuture(OWNER.compareAndSet(settings.ownerName(), null));
        }

        @Override
        public boolean checkLease() {
            return settings.ownerName().equals(OWNER.get());
        }
    }
}
