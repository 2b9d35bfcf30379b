package dev.heddle.raft;

import dev.heddle.raft.client.ChangeMembership;
import dev.heddle.raft.client.RequestOutcome;
import dev.heddle.raft.client.TransferLeadership;
import dev.heddle.raft.config.RaftTimer;
import dev.heddle.raft.log.ClientCommand;
import dev.heddle.raft.log.Membership;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * A randomized simulation of a cluster without actors. Depending on its {@link World}, it fires timers at any time,
 * sends commands, reads and administrative requests, crashes servers between or within steps, and cuts links. It stops
 * at the first step that fails the {@link SafetyChecks} or throws an exception.
 */
final class Simulation implements SimulatedServer.Surroundings {

    private static final int SESSIONS = 3;
    private static final String END = "the-end";
    private static final long CONVERGENCE_MICROS = 30_000_000;

    private final Random random;
    private final World world;
    private final List<SimulatedServer> servers = new ArrayList<>();
    private final SafetyChecks checks;
    private final boolean[][] cut;
    private final int timerPercent;
    private final Map<String, Long> sequences = new TreeMap<>();
    private long micros;
    private long tickets;
    private int words;
    private long deliveries;
    private String last = "start";
    private RaftMessage lastMessage;

    Simulation(long seed, World world, Rules rules) {
        this(new Random(seed), world, rules);
    }

    private Simulation(Random random, World world, Rules rules) {
        this.random = random;
        this.world = world;
        this.timerPercent = 1 + random.nextInt(12);
        this.checks = new SafetyChecks(servers);
        int size = world.servers().size();
        this.cut = new boolean[size][size];
        for (int i = 0; i < size; i++) {
            servers.add(new SimulatedServer(i, world, rules, random, this));
        }
        servers.forEach(SimulatedServer::start);
    }

    /** Returns a simulation of a randomly generated {@link World}. */
    static Simulation drawn(long seed, Rules rules) {
        Random random = new Random(seed);
        return new Simulation(random, World.drawn(random), rules);
    }

    SafetyChecks checks() {
        return checks;
    }

    World world() {
        return world;
    }

    long deliveries() {
        return deliveries;
    }

    /** Runs up to {@code steps} steps and returns a description of the first violation, or null if there is none. */
    String firstViolation(int steps) {
        for (int i = 0; i < steps; i++) {
            micros += world.stepMicros() == 0 ? 0 : random.nextInt(world.stepMicros());
            String violation = step(servers.get(random.nextInt(servers.size())), this::act);
            if (violation != null) {
                return violation + " at step " + i + " after " + last
                        + (last.startsWith("deliver") ? " " + lastMessage : "");
            }
        }
        return null;
    }

    private interface Action {
        void on(SimulatedServer server);
    }

    private String step(SimulatedServer server, Action action) {
        RaftState before = server.state;
        try {
            action.on(server);
        } catch (IllegalStateException | IndexOutOfBoundsException e) {
            return "uncaught exception: " + e;
        }
        return server.state == before && server.newlyApplied.isEmpty()
                ? checks.broken() : checks.after(server, before);
    }

    private void act(SimulatedServer server) {
        int choice = random.nextInt(100);
        if (!server.up()) {
            if (choice < 10) {
                last = "recover " + server.name;
                server.start();
            }
        } else if (choice < 2) {
            fault(server);
        } else if (choice < 8) {
            request(server);
        } else if (choice < 8 + timerPercent) {
            RaftTimer timer = RaftTimer.values()[random.nextInt(RaftTimer.values().length)];
            if (server.armed[timer.ordinal()]) {
                last = "fire " + server.name + " " + timer;
                server.expire(timer);
            }
        } else {
            int link = random.nextInt(servers.size());
            for (int i = 0; i < servers.size() && server.inbox.get(link).isEmpty(); i++) {
                link = (link + 1) % servers.size();
            }
            deliver(server, server.inbox.get(link));
        }
    }

    private void fault(SimulatedServer server) {
        if (world.crashes() && random.nextBoolean()) {
            if (random.nextBoolean()) {
                server.storage.crashAfter(random.nextInt(4));
            } else {
                last = "crash " + server.name;
                server.crash();
            }
        } else if (world.cuts()) {
            switch (random.nextInt(4)) {
                case 0 -> healAll();
                case 1 -> isolate(server);
                default -> cut(server.position, random.nextInt(servers.size()), random.nextInt(3) > 0);
            }
        }
    }

    /** Cuts a one-way link if {@code now} is true and heals it otherwise. Drops the link's in-flight messages. */
    private void cut(int from, int to, boolean now) {
        last = (now ? "cut " : "heal ") + from + " -> " + to;
        cut[from][to] = now && from != to;
        servers.get(to).inbox.get(from).clear();
    }

    private void isolate(SimulatedServer server) {
        for (int other = 0; other < servers.size(); other++) {
            cut(server.position, other, true);
            cut(other, server.position, true);
        }
    }

    private void healAll() {
        for (boolean[] row : cut) {
            Arrays.fill(row, false);
        }
    }

    private void request(SimulatedServer server) {
        int choice = random.nextInt(10);
        if (world.reads() && choice < 4) {
            last = "read " + server.name;
            checks.readBegins(++tickets);
            server.finish(server.raft.read(server.state, tickets, server.nowNanos(), server));
        } else if (world.administration() && choice == 4) {
            TransferLeadership transfer =
                    new TransferLeadership(world.servers().get(random.nextInt(servers.size())));
            last = transfer + " at " + server.name;
            server.finish(server.raft.transferLeadership(server.state, transfer, server));
        } else if (world.administration() && choice == 5) {
            List<String> target = new ArrayList<>(world.servers());
            Collections.shuffle(target, random);
            ChangeMembership change = new ChangeMembership(target.subList(0, 1 + random.nextInt(target.size())));
            last = change + " at " + server.name;
            server.finish(server.raft.changeMembership(
                    server.state, change, ++tickets, server.nowNanos(), server));
        } else {
            command(server, world.retries() ? sessionCommand() : new ClientCommand("append w" + ++words));
        }
    }

    /** Returns either the next command of a random session or a retry of its last command. */
    private ClientCommand sessionCommand() {
        String session = "s" + random.nextInt(SESSIONS);
        long sequence = sequences.getOrDefault(session, 0L);
        if (sequence == 0 || random.nextInt(3) == 0) {
            sequences.put(session, ++sequence);
        }
        return new ClientCommand(session, sequence, "append " + session + "-" + sequence);
    }

    private void command(SimulatedServer server, ClientCommand command) {
        last = command + " at " + server.name;
        server.finish(server.raft.command(server.state, command, server.nowNanos(), server));
    }

    private void deliver(SimulatedServer server, List<RaftMessage> link) {
        if (link.isEmpty()) {
            return;
        }
        int at = world.unordered() ? random.nextInt(link.size()) : 0;
        int luck = world.unordered() ? random.nextInt(10) : 5;
        RaftMessage message = luck == 0 ? link.get(at) : link.remove(at);
        if (luck != 1) {
            receive(server, message);
        }
    }

    private void receive(SimulatedServer server, RaftMessage message) {
        last = "deliver to " + server.name;
        lastMessage = message;
        deliveries++;
        server.finish(server.raft.receive(server.state, message, server.nowNanos(), server));
    }

    /**
     * Stops all faults, then delivers messages and fires timers in order. Returns null if a leader is elected and all
     * members apply a final command within the time limit, or a description of the failure otherwise.
     */
    String convergence() {
        healAll();
        for (SimulatedServer server : servers) {
            server.storage.neverCrash();
            if (!server.up()) {
                server.start();
            }
        }
        long end = micros + CONVERGENCE_MICROS;
        boolean handedIn = false;
        while (micros < end) {
            String violation = deliverAll();
            if (violation != null) {
                return violation;
            }
            SimulatedServer leader = leader();
            if (leader != null && knowsTheEnd(leader) && appliedBy(leader)) {
                return null;
            }
            if (leader != null && (!handedIn || random.nextInt(20) == 0)
                    && leader.state.leadership().transferTo() == null) {
                handedIn = true;
                ClientCommand again = new ClientCommand("end", 1, "append " + END);
                violation = step(leader, server -> command(server, again));
            }
            if (violation == null) {
                violation = nextTimer();
            }
            if (violation != null) {
                return violation;
            }
        }
        return "convergence: " + servers.stream().map(s -> s.name + "=" + s.state).toList();
    }

    private SimulatedServer leader() {
        SimulatedServer latest = null;
        for (SimulatedServer server : servers) {
            if (server.leads() && (latest == null || server.state.currentTerm() > latest.state.currentTerm())) {
                latest = server;
            }
        }
        return latest;
    }

    private boolean appliedBy(SimulatedServer leader) {
        Membership membership = leader.raft.membership(leader.state);
        return servers.stream().allMatch(server -> !membership.contains(server.name) || knowsTheEnd(server));
    }

    private static boolean knowsTheEnd(SimulatedServer server) {
        return server.words.words().stream().anyMatch(word -> word.startsWith(END));
    }

    private String deliverAll() {
        for (int left = 20_000; left > 0; left--) {
            SimulatedServer server = servers.get(left % servers.size());
            boolean any = false;
            for (List<RaftMessage> link : server.inbox) {
                if (!link.isEmpty()) {
                    any = true;
                    RaftMessage message = link.remove(0);
                    String violation = step(server, to -> receive(to, message));
                    if (violation != null) {
                        return violation;
                    }
                }
            }
            if (!any && servers.stream().allMatch(s -> s.inbox.stream().allMatch(List::isEmpty))) {
                return null;
            }
        }
        return "convergence: messages without end, the last " + lastMessage;
    }

    /** Advances time to the next timer and fires it. Returns a violation, or null if there is none. */
    private String nextTimer() {
        SimulatedServer next = null;
        RaftTimer timer = null;
        long soonest = Long.MAX_VALUE;
        for (SimulatedServer server : servers) {
            for (RaftTimer each : RaftTimer.values()) {
                long left = server.dueNanos[each.ordinal()] - server.nowNanos();
                if (server.armed[each.ordinal()] && left < soonest) {
                    soonest = left;
                    next = server;
                    timer = each;
                }
            }
        }
        if (next == null) {
            return "convergence: no timer is running";
        }
        micros += Math.max(0, soonest) / 1000 + 1;
        RaftTimer due = timer;
        return step(next, server -> server.expire(due));
    }

    @Override
    public void sent(SimulatedServer from, String to, RaftMessage message) {
        SimulatedServer receiver = servers.get(world.servers().indexOf(to));
        if (receiver.up() && !cut[from.position][receiver.position]) {
            receiver.inbox.get(from.position).add(message);
        }
    }

    @Override
    public void answered(SimulatedServer server, long requestId, RequestOutcome answer) {
        if (answer instanceof RequestOutcome.Plain) {
            checks.readEnds(server, requestId, answer == RequestOutcome.Plain.READ_NOW);
        }
    }

    @Override
    public long micros() {
        return micros;
    }
}
