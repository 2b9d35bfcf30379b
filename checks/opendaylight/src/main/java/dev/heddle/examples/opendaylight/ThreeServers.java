package dev.heddle.examples.opendaylight;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.pattern.Patterns;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.opendaylight.controller.cluster.raft.DefaultConfigParamsImpl;
import org.opendaylight.controller.cluster.raft.base.messages.ElectionTimeout;
import org.opendaylight.controller.cluster.raft.base.messages.TimeoutNow;
import org.opendaylight.controller.cluster.raft.client.messages.GetOnDemandRaftState;
import org.opendaylight.controller.cluster.raft.client.messages.OnDemandRaftState;

/**
 * The servers n1, n2 and n3 in a real actor system. The caller controls their links, and decides when an election
 * timer expires. All messages between servers are OpenDaylight's own.
 */
final class ThreeServers implements AutoCloseable {
    private static final List<String> NAMES = List.of("n1", "n2", "n3");
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    /** An election timeout that is longer than any experiment. */
    private static final int ELECTION_TIMEOUT_HEARTBEATS = 10_000;

    private final ActorSystem system = ActorSystem.create("raft", ConfigFactory.load(ConfigFactory.parseString("""
            akka.loglevel = ERROR
            akka.persistence.journal.plugin = akka.persistence.journal.inmem
            akka.persistence.journal.inmem.class = %s
            akka.persistence.snapshot-store.plugin = akka.persistence.no-snapshot-store
            """.formatted(StallingJournal.class.getName()))));
    private final Map<String, ActorRef> servers = new ConcurrentHashMap<>();
    private final Map<String, ReplicatedMap> instances = new ConcurrentHashMap<>();
    private final Map<String, ActorRef> links = new ConcurrentHashMap<>();

    ThreeServers() {
        NAMES.forEach(this::start);
    }

    private void start(String name) {
        Map<String, String> peers = new TreeMap<>();
        NAMES.stream().filter(peer -> !peer.equals(name))
                .forEach(peer -> peers.put(peer, link(name, peer).path().toString()));
        servers.put(name, system.actorOf(Props.create(ReplicatedMap.class, () -> {
            ReplicatedMap server = new ReplicatedMap(name, peers, false);
            var settings = (DefaultConfigParamsImpl) server.raft().getConfigParams();
            settings.setElectionTimeoutFactor(ELECTION_TIMEOUT_HEARTBEATS);
            instances.put(name, server);
            return server;
        })));
        // A server responds only after it has recovered.
        state(name);
    }

    /** Returns the {@link RelayActor} of a link. */
    ActorRef link(String from, String to) {
        return links.computeIfAbsent(from + "-" + to, name -> system.actorOf(
                Props.create(RelayActor.class, () -> new RelayActor(() -> servers.get(to), () -> link(to, from))),
                name));
    }

    void cut(String one, String other) {
        link(one, other).tell(RelayActor.Mode.DROP, null);
        link(other, one).tell(RelayActor.Mode.DROP, null);
    }

    void heal(String one, String other) {
        link(one, other).tell(RelayActor.Mode.DELIVER, null);
        link(other, one).tell(RelayActor.Mode.DELIVER, null);
    }

    void crashAndRestart(String name) throws InterruptedException {
        system.stop(servers.get(name));
        settle();
        StallingJournal.crashed(name);
        start(name);
    }

    /** Makes a server start an election, as if its timer had expired. */
    void tellTimeout(String name) {
        boolean follows = state(name).getRaftState().equals("Follower");
        servers.get(name).tell(follows ? TimeoutNow.INSTANCE : ElectionTimeout.INSTANCE, null);
    }

    void timeOut(String name) throws InterruptedException {
        tellTimeout(name);
        show(name + " times out");
    }

    void put(String name, Put put) throws InterruptedException {
        servers.get(name).tell(put, null);
        show(put + " on " + name);
    }

    /** Waits ten heartbeat intervals for the servers to react. */
    static void settle() throws InterruptedException {
        Thread.sleep(1_000);
    }

    /** Prints an event, and each server's resulting role, term and map. */
    void show(String event) throws InterruptedException {
        settle();
        StringJoiner states = new StringJoiner(", ");
        for (String name : NAMES) {
            OnDemandRaftState state = state(name);
            states.add(name + ":" + state.getRaftState() + "/" + state.getCurrentTerm() + map(name));
        }
        System.out.printf("%-18s %s%n", event, states);
    }

    /** Returns the applied entries of a server. Call it only after {@link #show}, when no write is under way. */
    Map<String, Integer> map(String name) {
        return instances.get(name).map();
    }

    boolean leadSameTerm(String one, String other) {
        OnDemandRaftState first = state(one);
        OnDemandRaftState second = state(other);
        return one.equals(first.getLeader()) && other.equals(second.getLeader())
                && first.getCurrentTerm() == second.getCurrentTerm();
    }

    private OnDemandRaftState state(String name) {
        return (OnDemandRaftState) Patterns.ask(servers.get(name), GetOnDemandRaftState.INSTANCE, PATIENCE)
                .toCompletableFuture().join();
    }

    @Override
    public void close() {
        system.terminate();
    }
}
