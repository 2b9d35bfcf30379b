package defects;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter.Blackhole$;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter.Direction;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter.SetThrottle;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter.ThrottleMode;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter.Unthrottled$;

/** The nodes n1, n2, … of a cluster in this JVM. They talk over Artery's TCP transport on ports 25521, 25522, … */
final class LoopbackCluster {
    /** True to run the control experiment, in which the defect does not occur. */
    static final boolean CONTROL = Boolean.getBoolean("control");

    /** The setting that {@link #cut} needs: Artery's test mode can drop all messages on a link. */
    static final String TEST_MODE = "pekko.remote.artery.advanced.test-mode = on\n";

    private static final String NAME = "cluster";
    private static final int BASE_PORT = 25520;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final long START_NANOS = System.nanoTime();

    private final Map<Integer, ActorSystem> nodes = new ConcurrentHashMap<>();
    private final String config;
    private final Consumer<ActorSystem> application;

    /**
     * @param config settings that override application.conf
     * @param application starts the actors of a node
     */
    LoopbackCluster(String config, Consumer<ActorSystem> application) {
        this.config = config;
        this.application = application;
    }

    static Address address(int node) {
        return new Address("pekko", NAME, "127.0.0.1", BASE_PORT + node);
    }

    /** Returns a name such as {@code n1}. */
    static String name(ActorSystem system) {
        return "n" + number(Cluster.get(system).selfAddress());
    }

    static int number(Address address) {
        return (Integer) address.port().get() - BASE_PORT;
    }

    ActorSystem node(int node) {
        return nodes.get(node);
    }

    /** Starts a node, has it join another node or itself, and waits until it is up. */
    void start(int node, int seed) throws Exception {
        join(node, seed);
        await(() -> Cluster.get(node(node)).selfMember().status() == MemberStatus.up());
        note("n" + node + " is up");
    }

    /** Starts a node, and has it ask another node or itself to admit it. */
    void join(int node, int seed) {
        ActorSystem system = ActorSystem.create(NAME, ConfigFactory.parseString(config)
                .withFallback(ConfigFactory.parseString("pekko.remote.artery.canonical.port = " + (BASE_PORT + node)))
                .withFallback(ConfigFactory.load()));
        nodes.put(node, system);
        system.registerOnTermination(() -> note("n" + node + " has ended"));
        application.accept(system);
        Cluster.get(system).join(address(seed));
    }

    /** Starts the nodes in order, so that n1 is the oldest, and gives them time to learn about each other. */
    void form(int size) throws Exception {
        for (int node = 1; node <= size; node++) {
            start(node, 1);
        }
        Thread.sleep(8_000);
    }

    /** Returns the number of members that a node sees as up. */
    long membersUp(int node) {
        return StreamSupport.stream(Cluster.get(node(node)).state().getMembers().spliterator(), false)
                .filter(member -> member.status() == MemberStatus.up()).count();
    }

    /** Returns the number of members that a node knows, with any status. */
    int members(int node) {
        return Cluster.get(node(node)).state().members().size();
    }

    /** Returns the members that a node knows, each as a string such as {@code n1 Up}. */
    List<String> view(int node) {
        return StreamSupport.stream(Cluster.get(node(node)).state().getMembers().spliterator(), false)
                .map(member -> "n" + number(member.address()) + " " + member.status()).toList();
    }

    boolean hasEnded(int node) {
        return node(node).whenTerminated().isCompleted();
    }

    void cut(int one, int other) throws Exception {
        setLink(one, other, Blackhole$.MODULE$);
    }

    void heal(int one, int other) throws Exception {
        setLink(one, other, Unthrottled$.MODULE$);
    }

    private void setLink(int one, int other, ThrottleMode mode) throws Exception {
        // This Scala object cannot be referenced from Java source.
        Direction both = (Direction) Class.forName(Direction.class.getName() + "$Both$").getField("MODULE$").get(null);
        for (int node : new int[] {one, other}) {
            var provider = (RemoteActorRefProvider) ((ExtendedActorSystem) node(node)).provider();
            provider.transport().managementCommand(new SetThrottle(address(node == one ? other : one), both, mode));
        }
    }

    static void await(BooleanSupplier condition) throws Exception {
        long begin = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - begin > PATIENCE.toNanos()) {
                throw new TimeoutException("the cluster did not become ready; see target/pekko.log");
            }
            Thread.sleep(100);
        }
    }

    static void note(String event) {
        System.out.printf("%5.1f s  %s%n", (System.nanoTime() - START_NANOS) / 1e9, event);
    }

    /** An experiment that returns true if the defect occurred. */
    interface Experiment {
        boolean run() throws Exception;
    }

    /** Runs an experiment, prints its result, and exits the JVM. The exit code is 1 if the experiment failed. */
    static void report(String defect, Experiment experiment) {
        try {
            System.out.println(experiment.run() ? "DEFECT: " + defect : "the defect did not occur");
            Runtime.getRuntime().halt(0);
        } catch (Exception | LinkageError e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }
}
