package dev.heddle.system.workload;

import dev.heddle.api.Result;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.support.random.Rng;
import java.util.ArrayList;
import java.util.List;

/** A short concurrent history of a correct system on two nodes, of which one result may be damaged. */
final class RandomHistory {
    private static final int OPERATIONS = 8;
    private static final int MAX_CONCURRENT = 3;

    /** The correct system. */
    interface Server {
        /** Returns the text of an operation, given a value that no other has. */
        String draw(int value, Rng rng);

        Result perform(Call call, Rng rng);
    }

    /** An operation, as its client sees it. */
    static final class Call {
        final String[] words;
        final int node;
        final int beganAt;
        int repliedAt = Integer.MAX_VALUE;
        Result result = Result.unknown("no reply");

        Call(String text, int node, int beganAt) {
            this.node = node;
            this.beganAt = beganAt;
            words = text.split(" ");
        }

        boolean is(String type) {
            return words[0].equals(type);
        }

        /** Returns the value, or what the operation expects. */
        int argument() {
            return Integer.parseInt(words[words.length - 1]);
        }

        long number() {
            return result.numbers().getFirst();
        }

        boolean hasSucceeded() {
            return result.outcome() == Result.Outcome.OK;
        }

        boolean hasFailed() {
            return result.outcome() == Result.Outcome.FAILED;
        }

        boolean precedes(Call other) {
            return hasSucceeded() && repliedAt < other.beganAt;
        }

        @Override
        public String toString() {
            return "n" + (node + 1) + " " + String.join(" ", words) + " " + beganAt + ".." + repliedAt + " "
                    + OperationText.of(result);
        }
    }

    final List<Call> calls = new ArrayList<>();
    private final ScriptedWorkload checked;
    private final Server server;
    private final Rng rng;
    private final List<Runnable> steps = new ArrayList<>();
    private int clock;
    private int damageAt;

    RandomHistory(ScriptedWorkload checked, Server server, long seed, boolean isDamaged) {
        this.checked = checked;
        this.server = server;
        rng = new Rng(seed);
        damageAt = isDamaged ? rng.nextBetween(1, OPERATIONS - 2) : -1;
    }

    /** Runs up to the next event of a client. Returns false at the end. */
    boolean advance() {
        int before = clock;
        while (clock == before && (calls.size() < OPERATIONS || !steps.isEmpty())) {
            if (calls.size() < OPERATIONS && steps.size() < MAX_CONCURRENT && (steps.isEmpty() || rng.chance(0.3))) {
                begin();
            } else {
                steps.remove(rng.nextInt(steps.size())).run();
            }
        }
        return clock > before;
    }

    private void begin() {
        String text = server.draw(calls.size() + 1, rng);
        Call call = new Call(text, rng.nextInt(2), clock++);
        calls.add(call);
        ClientEvent command = checked.begin(call.node, text);
        steps.add(() -> {
            Result result = perform(call);
            steps.add(() -> {
                call.result = result;
                call.repliedAt = clock++;
                checked.end(command, result);
            });
        });
    }

    private Result perform(Call call) {
        if (damageAt-- == 0) {
            return damage(call);
        }
        if (rng.chance(0.05)) {
            return rng.chance(0.5) ? Result.failed("refused") : Result.unknown("lost");
        }
        Result result = server.perform(call, rng);
        return rng.chance(0.1) ? Result.unknown("timeout") : result;
    }

    private Result damage(Call call) {
        List<Result> earlier = calls.stream().filter(one -> one.is(call.words[0]) && one.hasSucceeded())
                .map(one -> one.result).toList();
        if (!earlier.isEmpty() && rng.chance(0.6)) {
            return rng.pick(earlier);
        }
        Result result = server.perform(call, rng);
        if (result.outcome() != Result.Outcome.OK) {
            return earlier.isEmpty() ? result : earlier.getLast();
        }
        if (!result.values().isEmpty()) {
            return withoutOneValue(result);
        }
        return result.numbers().isEmpty() || rng.chance(0.3)
                ? Result.failed("a lie")
                : Result.ok(Math.max(0, result.numbers().getFirst() + rng.nextBetween(-2, 2)));
    }

    private Result withoutOneValue(Result result) {
        List<Integer> values = new ArrayList<>(result.values());
        List<Long> offsets = new ArrayList<>(result.numbers());
        int index = rng.nextInt(values.size());
        int value = values.remove(/* index */ index);
        if (rng.chance(0.3)) {
            values.add(rng.nextInt(values.size() + 1), rng.chance(0.5) ? value : rng.nextBetween(1, OPERATIONS));
        } else if (!offsets.isEmpty()) {
            offsets.remove(index);
        }
        return new Result(Result.Outcome.OK, values, offsets, 0, "");
    }
}
