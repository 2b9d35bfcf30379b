package defects;

import static defects.LoopbackCluster.CONTROL;
import static defects.LoopbackCluster.note;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.remote.artery.ThisActorSystemQuarantinedEvent;

/**
 * An operator downs n1; there is no fault. Every node takes 15 seconds to shut down. In that time n1 quarantines n2,
 * which downs itself and quarantines n3, and so on. Control: nodes take one second.
 */
public final class QuarantineCascade {
    private static final Duration CLEAN_UP = Duration.ofSeconds(CONTROL ? 1 : 15);
    private static final String CONFIG =
            "pekko.coordinated-shutdown.phases.before-actor-system-terminate.timeout = 30s";

    /** For each healthy node, the member that first notified it of a quarantine. */
    private static final Map<Integer, Integer> QUARANTINED_BY = new ConcurrentHashMap<>();

    private QuarantineCascade() {}

    public static void main(String[] arguments) {
        LoopbackCluster.report("a quarantined node shut down another node", QuarantineCascade::run);
    }

    private static boolean run() throws Exception {
        LoopbackCluster cluster = new LoopbackCluster(CONFIG, QuarantineCascade::start);
        cluster.form(5);

        note("n1 is downed");
        Cluster.get(cluster.node(5)).down(LoopbackCluster.address(1));
        Thread.sleep(45_000);
        note("still running: " + IntStream.rangeClosed(1, 5).filter(node -> !cluster.hasEnded(node))
                .mapToObj(node -> "n" + node).toList());
        return QUARANTINED_BY.keySet().stream()
                .anyMatch(node -> cluster.hasEnded(node) && QUARANTINED_BY.containsKey(QUARANTINED_BY.get(node)));
    }

    private static void start(ActorSystem system) {
        CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "clean-up",
                () -> Patterns.after(CLEAN_UP, system, () -> CompletableFuture.completedFuture(Done.getInstance())));
        system.actorOf(Props.create(Neighbor.class, Neighbor::new), "neighbor");
    }

    /** An actor that sends messages only to the previous node, so that the steps of the cascade can be told apart. */
    private static final class Neighbor extends AbstractActorWithTimers {
        private final Cluster cluster = Cluster.get(getContext().getSystem());
        private final int node = LoopbackCluster.number(cluster.selfAddress());

        @Override
        public void preStart() {
            if (node > 1) {
                getTimers().startTimerWithFixedDelay("tick", "tick", Duration.ofMillis(200));
                getContext().getSystem().getEventStream().subscribe(getSelf(), ThisActorSystemQuarantinedEvent.class);
            }
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("tick", tick -> greet())
                    .match(ThisActorSystemQuarantinedEvent.class,
                            event -> quarantinedBy(LoopbackCluster.number(event.remoteAddress().address())))
                    .build();
        }

        private void greet() {
            if (isMember(node - 1)) {
                getContext().actorSelection(LoopbackCluster.address(node - 1) + "/user/neighbor")
                        .tell("hello", getSelf());
            }
        }

        private void quarantinedBy(int other) {
            if (isMember(other) && QUARANTINED_BY.putIfAbsent(node, other) == null) {
                note("n" + node + " is quarantined by n" + other);
            }
        }

        private boolean isMember(int other) {
            return !cluster.isTerminated()
                    && cluster.state().members().exists(member -> LoopbackCluster.number(member.address()) == other);
        }
    }
}
