package dev.heddle.examples.raft;

import dev.heddle.api.Client;
import dev.heddle.api.Commands;
import dev.heddle.api.RandomSource;
import dev.heddle.examples.raft.RaftOptions.Clients;
import dev.heddle.invariants.linearizability.Replies.Meaning;
import java.util.ArrayList;
import java.util.List;

/** A generator of client requests. Written values are unique, except in simulated retries. */
record RaftCommands(RaftOptions options, List<String> nodes) implements Commands {
    private static final double ADMIN = 0.3;
    private static final double TRANSFER = 0.3;
    private static final double READ = 0.3;
    private static final double RETRY = 0.2;
    private static final double SESSION = 0.5;
    private static final int KEYS = 2;

    @Override
    public String next(RandomSource rng) {
        int count = rng.number() - 1;
        if (options.admin() && rng.chance(ADMIN)) {
            return rng.chance(TRANSFER) ? "transfer " + node(rng) : membership(rng);
        }
        return switch (options.clients()) {
            case APPEND -> "append w" + (count + 1);
            case WORDS -> rng.chance(READ) ? Requests.READ : command(count, rng, "append w");
            case KV -> keyValue(count, rng);
            case LIST, REGISTER -> throw new IllegalStateException("a ready-made workload has commands of its own");
        };
    }

    private String keyValue(int count, RandomSource rng) {
        String key = "k" + (rng.between(1, KEYS));
        if (rng.chance(READ)) {
            return "get " + key;
        }
        return switch (rng.between(0, 3)) {
            case 0 -> "delete " + key;
            case 1 -> command(count, rng, "cas " + key + " v" + (rng.between(1, count + 1)) + " v");
            default -> command(count, rng, "put " + key + " v");
        };
    }

    /** Returns {@code text} followed by a new number, or occasionally by an earlier number to simulate a retry. */
    private static String command(int count, RandomSource rng, String text) {
        int number = count > 0 && rng.chance(RETRY) ? rng.between(1, count) : count + 1;
        return number <= count || rng.chance(SESSION) ? Requests.ONCE + text + number : text + number;
    }

    private String membership(RandomSource rng) {
        List<String> members = new ArrayList<>(nodes);
        for (int leaving = rng.between(0, nodes.size() - 1); leaving > 0; leaving--) {
            members.remove(rng.between(0, members.size() - 1));
        }
        return "members " + String.join(" ", members);
    }

    private String node(RandomSource rng) {
        return nodes.get(rng.between(0, nodes.size() - 1));
    }

    @Override
    public String probe(int count) {
        return (options.clients() == Clients.KV ? "put probe p" : "append p") + (count + 1);
    }

    @Override
    public Object message(String text, Client client) {
        return Requests.message(text);
    }

    @Override
    public boolean serves(String answer) {
        return ReplyParser.meaning(answer) != Meaning.REFUSAL;
    }
}
