package dev.heddle.raft;

import dev.heddle.raft.actor.AppliedState;
import dev.heddle.raft.client.ChangeMembership;
import dev.heddle.raft.client.RequestOutcome;
import dev.heddle.raft.client.TransferLeadership;
import dev.heddle.raft.config.RaftFeatures;
import dev.heddle.raft.config.RaftTimer;
import dev.heddle.raft.config.RaftTiming;
import dev.heddle.raft.log.ClientCommand;
import dev.heddle.raft.log.Log;
import dev.heddle.raft.machine.WordList;
import dev.heddle.raft.storage.InMemoryStorage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A cluster that runs a script, one command per line, and records a transcript. Messages arrive in send order.
 *
 * <pre>
 * elect n1          fires n1's election timeout and delivers all messages without recording them
 * fire n1 Retry     fires a timer
 * n1: append w1     sends a client request; others are "change n2 n3", "read" and "transfer n2"
 * compact n1        takes a snapshot of n1's applied entries
 * crash n1          discards n1's unsynced records and restarts n1
 * down n1 / up n1   starts / stops dropping messages from and to n1
 * deliver           delivers and records all messages
 * quietly           delivers all messages without recording them
 * next 2            delivers the next two messages without recording them
 * show n1           records n1's state
 * </pre>
 */
final class Script {

    private record Sent(String from, String to, RaftMessage message) {}

    private final Map<String, Node> nodes = new TreeMap<>();
    private final Queue<Sent> network = new ArrayDeque<>();
    private final Set<String> down = new TreeSet<>();
    private final StringBuilder output = new StringBuilder();
    private long tickets;

    Script(List<String> servers, List<String> members, RaftFeatures features) {
        this(servers, members, features, Rules.correct());
    }

    Script(List<String> servers, List<String> members, RaftFeatures features, Rules rules) {
        for (String name : servers) {
            nodes.put(name, new Node(new RaftSetup(name, servers, members, features, RaftTiming.standard(), rules)));
        }
        nodes.values().forEach(Node::start);
    }

    /** Runs the commands and returns their output. */
    String run(String commands) {
        output.setLength(0);
        commands.lines().forEach(this::command);
        return output.toString();
    }

    private void command(String line) {
        List<String> words = Arrays.asList(line.trim().split(" "));
        String last = words.get(words.size() - 1);
        switch (words.get(0)) {
            case "elect" -> {
                nodes.get(last).expire(RaftTimer.ELECTION);
                deliver(Integer.MAX_VALUE, false);
            }
            case "fire" -> nodes.get(words.get(1)).expire(timer(last));
            case "compact" -> nodes.get(last).compact();
            case "crash" -> nodes.get(last).crash();
            case "down" -> down.add(last);
            case "up" -> down.remove(last);
            case "deliver" -> deliver(Integer.MAX_VALUE, true);
            case "quietly" -> deliver(Integer.MAX_VALUE, false);
            case "next" -> deliver(Integer.parseInt(last), false);
            case "show" -> output.append(last).append(' ').append(nodes.get(last).state).append('\n');
            default -> request(nodes.get(words.get(0).replace(":", "")), words.subList(1, words.size()));
        }
    }

    private static RaftTimer timer(String name) {
        return Arrays.stream(RaftTimer.values()).filter(timer -> timer.toString().equals(name)).findFirst()
                .orElseThrow();
    }

    private void request(Node node, List<String> words) {
        List<String> rest = words.subList(1, words.size());
        Raft raft = node.raft;
        switch (words.get(0)) {
            case "change" -> {
                node.finish(raft.changeMembership(node.state, new ChangeMembership(rest), ++tickets, 0, node));
            }
            case "transfer" -> node.finish(raft.transferLeadership(
                    node.state, new TransferLeadership(rest.get(0)), node));
            case "read" -> node.finish(raft.read(node.state, ++tickets, 0, node));
            default -> node.finish(raft.command(
                    node.state, new ClientCommand(String.join(" ", words)), 0, node));
        }
    }

    private void deliver(int messages, boolean written) {
        for (int left = messages; left > 0 && !network.isEmpty(); left--) {
            Sent next = network.poll();
            if (!down.contains(next.to) && !down.contains(next.from)) {
                if (written) {
                    output.append(next.from).append(" -> ").append(next.to).append(' ')
                            .append(next.message).append('\n');
                }
                Node node = nodes.get(next.to);
                node.finish(node.raft.receive(node.state, next.message, 0, node));
            }
        }
    }

    private final class Node implements Effects {
        final String name;
        final Raft raft;
        final InMemoryStorage storage = new InMemoryStorage();
        final List<Long> confirmed = new ArrayList<>();
        AppliedState applied;
        RaftState state;

        Node(RaftSetup setup) {
            this.name = setup.self();
            this.raft = new Raft(setup);
        }

        void start() {
            applied = new AppliedState(new WordList(), Rules.correct());
            state = raft.start(storage.recover(), 0, this);
            if (state.log().snapshot() != null) {
                applied.restore(state.log().snapshot().data());
            }
        }

        void crash() {
            storage.crash();
            start();
        }

        void expire(RaftTimer timer) {
            finish(raft.expired(state, timer, 0, this));
        }

        void compact() {
            finish(raft.compact(state, applied.snapshot()));
        }

        void finish(RaftState after) {
            RaftState before = state;
            Rules.correct().persist(before, after, storage);
            state = after;
            Log log = after.log();
            if (log.baseIndex() > before.lastApplied()) {
                applied.restore(log.snapshot().data());
            }
            long first = Math.max(before.lastApplied(), log.baseIndex()) + 1;
            for (long index = first; index <= after.lastApplied(); index++) {
                applied.apply(index, log.entryAt(index).command());
            }
            for (long requestId : confirmed) {
                output.append(name).append(" answers read ").append(requestId).append(' ')
                        .append(applied.query("read")).append('\n');
            }
            confirmed.clear();
        }

        @Override
        public void send(String peer, RaftMessage message) {
            network.add(new Sent(name, peer, message));
        }

        @Override
        public void arm(RaftTimer timer) {}

        @Override
        public void cancel(RaftTimer timer) {}

        @Override
        public void answer(long requestId, RequestOutcome answer) {
            if (answer == RequestOutcome.Plain.READ_NOW) {
                confirmed.add(requestId);
            } else if (answer == RequestOutcome.Plain.NOT_LEADER) {
                output.append(name).append(" does not lead: request ").append(requestId).append('\n');
            } else if (answer instanceof RequestOutcome.Refused refused) {
                output.append("refused: ").append(refused.reason()).append('\n');
            }
        }
    }
}
