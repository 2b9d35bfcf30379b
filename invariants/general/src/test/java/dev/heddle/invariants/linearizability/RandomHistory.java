package dev.heddle.invariants.linearizability;

import dev.heddle.harness.invariant.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Generates small histories of one register, either correct or with an altered response. */
final class RandomHistory {
    /** The default register operations. */
    private static final List<String> READ_AND_WRITE = List.of("get", "put");

    private static final List<String> ANYTHING = List.of("get", "get", "put", "put", "swap", "add");

    private RandomHistory() {}

    /** Returns reads and writes, most of them completed. */
    static List<Operation> of(RandomGenerator random) {
        return of(random, READ_AND_WRITE, 6, 5);
    }

    /** Returns operations of every kind, many of them pending. */
    static List<Operation> wild(RandomGenerator random) {
        return of(random, ANYTHING, 9, 2 + random.nextInt(4));
    }

    private static List<Operation> of(RandomGenerator random, List<String> verbs, int most, int answeredOf) {
        int size = 1 + random.nextInt(most);
        List<Operation> operations = new ArrayList<>();
        String state = Register.EMPTY;
        for (int i = 0; i < size; i++) {
            // Operation i takes effect at time 100 * i, so intervals around these points are linearizable.
            String verb = verbs.get(random.nextInt(verbs.size()));
            String command = verb + (verb.equals("get") ? " k" : " k v" + random.nextInt(3));
            // All timestamps are distinct.
            int from = 10 * (100 * i - random.nextInt(500)) + i;
            int to = 10 * (100 * i + 1 + random.nextInt(500)) + i;
            boolean replied = random.nextInt(answeredOf) > 0;
            boolean happens = replied || random.nextBoolean();
            String answer = Register.answer(state, command);
            state = happens ? Register.after(state, command) : state;
            String client = "c" + i;
            operations.add(replied
                    ? new Operation(client, command, from, to, new Reply(changed(answer, random)))
                    : Operation.pending(client, command, from));
        }
        return operations;
    }

    private static String changed(String answer, RandomGenerator random) {
        return answer.equals("ok") || random.nextInt(3) > 0 ? answer : "v" + random.nextInt(3);
    }
}
