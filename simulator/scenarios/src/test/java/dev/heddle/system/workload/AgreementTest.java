package dev.heddle.system.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Result;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.invariants.linearizability.Linearizability;
import dev.heddle.invariants.linearizability.Replies;
import dev.heddle.invariants.linearizability.SequentialSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks of the list and the register, against the general search, on generated histories. Half are damaged. */
class AgreementTest {
    private static final int MAX_OPERATIONS = 9;
    private static final int MAX_CONCURRENT = 4;

    /** The data as a list; a register holds only its last value. */
    private record Data(boolean isList) implements SequentialSpec<List<Integer>> {
        @Override
        public List<Integer> initial() {
            return isList ? List.of() : List.of(0);
        }

        @Override
        public List<Integer> step(List<Integer> state, String command, Reply reply) {
            String[] words = command.split(" ");
            if (words[0].equals("read")) {
                return reply == null || ((Result) reply.value()).values().equals(state) ? state : null;
            }
            if (words.length > 2 && state.get(0) != Integer.parseInt(words[3])) {
                return reply == null ? state : null;
            }
            Integer value = Integer.valueOf(words[1]);
            return isList ? Stream.concat(state.stream(), Stream.of(value)).toList() : List.of(value);
        }
    }

    /** A system that performs each operation at a random moment, and that can be told to misbehave once. */
    private static final class Generator {
        private final Data data;
        private final Rng rng;
        private final ScriptedWorkload history;
        private final List<ClientEvent> waiting = new ArrayList<>();
        private final List<Runnable> replies = new ArrayList<>();
        private final List<List<Integer>> states = new ArrayList<>();
        private int damageAt;
        private int sent;

        Generator(Data data, long seed, boolean isDamaged) {
            this.data = data;
            rng = new Rng(seed);
            history = new ScriptedWorkload(
                    data.isList ? ClientWorkload.list() : ClientWorkload.register(), Linearizability.ID);
            states.add(data.initial());
            damageAt = isDamaged ? rng.nextBetween(2, MAX_OPERATIONS - 2) : -1;
        }

        ScriptedWorkload run() {
            while (sent < MAX_OPERATIONS || !waiting.isEmpty() || !replies.isEmpty()) {
                int choice = rng.nextInt(3);
                if (choice == 0 && sent < MAX_OPERATIONS && waiting.size() + replies.size() < MAX_CONCURRENT) {
                    waiting.add(history.begin(0, nextOperation()));
                } else if (choice == 1 && !waiting.isEmpty()) {
                    perform(waiting.remove(rng.nextInt(waiting.size())));
                } else if (choice == 2 && !replies.isEmpty()) {
                    replies.remove(rng.nextInt(replies.size())).run();
                }
            }
            return history;
        }

        private String nextOperation() {
            sent++;
            if (rng.chance(0.45)) {
                return "read";
            }
            if (data.isList || rng.chance(0.5)) {
                return (data.isList ? "append " : "write ") + sent;
            }
            return "compare-and-set " + sent + " from " + (rng.chance(0.7) ? state().get(0) : rng.nextInt(sent + 2));
        }

        private List<Integer> state() {
            return states.get(states.size() - 1);
        }

        private void perform(ClientEvent command) {
            boolean misbehaves = damageAt-- == 0;
            if (misbehaves && rng.chance(0.6)) {
                states.add(damaged(rng.pick(states)));
            }
            boolean isRead = command.text().equals("read");
            List<Integer> after = isRead ? state() : data.step(state(), command.text(), new Reply(""));
            boolean takesEffect = after != null && rng.chance(0.9);
            if (takesEffect) {
                states.add(after);
            }
            Result result = resultOf(takesEffect != (misbehaves && rng.chance(0.5)), isRead);
            replies.add(() -> history.end(command, result));
        }

        private Result resultOf(boolean claimsEffect, boolean isRead) {
            if (rng.chance(0.15)) {
                return Result.unknown("timeout");
            }
            return claimsEffect ? Result.ok(isRead ? state() : List.of()) : Result.failed("refused");
        }

        /** Returns an older state, perhaps with swapped, repeated or invented values. */
        private List<Integer> damaged(List<Integer> old) {
            List<Integer> values = new ArrayList<>(old);
            if (!values.isEmpty() && rng.chance(0.3)) {
                Collections.swap(values, rng.nextInt(values.size()), rng.nextInt(values.size()));
            } else if (!values.isEmpty() && rng.chance(0.3)) {
                values.set(rng.nextInt(values.size()), rng.nextBetween(1, MAX_OPERATIONS));
            }
            return values;
        }
    }

    private static Replies.Meaning meaningOf(Reply reply) {
        return switch (((Result) reply.value()).outcome()) {
            case OK -> Replies.Meaning.RESULT;
            case FAILED -> Replies.Meaning.REFUSAL;
            case UNKNOWN -> Replies.Meaning.UNKNOWN;
        };
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bothChecksGiveTheSameVerdict(boolean isList) {
        assertAgreement(isList, 1_000);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bothChecksAgreeOnManyHistories(boolean isList) {
        assertAgreement(isList, 50_000);
    }

    private static void assertAgreement(boolean isList, int histories) {
        Data data = new Data(isList);
        int violations = 0;
        for (int seed = 0; seed < histories; seed++) {
            boolean isDamaged = seed % 2 == 1;
            ScriptedWorkload history = new Generator(data, seed, isDamaged).run();
            Monitor general = Linearizability.of(data).withReplies(AgreementTest::meaningOf)
                    .withBound(Integer.MAX_VALUE).newMonitor();
            boolean isViolated = general.afterStep(history.cluster, 0) != null;

            assertFalse(general.gaveUp());
            assertEquals(isViolated, history.violation().isPresent(), () -> history.cluster.clients().toString());
            assertTrue(isDamaged || !isViolated);
            violations += isViolated ? 1 : 0;
        }
        assertTrue(violations > histories / 10, violations + " violations");
    }
}
