package dev.heddle.trial;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.typed.ActorSystem;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import dev.heddle.Heddle;
import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An explanation says that the stash of a persistent actor has dropped commands. */
@Tag("long")
class StashOverflowTest {
    /** Expects the numbers 1, 2, 3 and so on. */
    private static final class Sequence extends EventSourcedBehavior<Integer, Integer, Integer> {
        private final boolean missesGaps;

        Sequence(boolean missesGaps) {
            super(PersistenceId.ofUniqueId("sequence"));
            this.missesGaps = missesGaps;
        }

        @Override
        public Integer emptyState() {
            return 0;
        }

        @Override
        public CommandHandler<Integer, Integer, Integer> commandHandler() {
            return (last, next) -> {
                if (next != last + 1 && !missesGaps) {
                    throw new IllegalStateException("a number is missing");
                }
                return Effect().persist(next);
            };
        }

        @Override
        public EventHandler<Integer, Integer> eventHandler() {
            return (last, next) -> next;
        }
    }

    private static Scenario counting(boolean missesGaps) {
        return Scenario.processes(1, () -> {
            ActorSystem<Integer> sequence = ActorSystem.create(new Sequence(missesGaps), "counting");
            for (int number = 1; number <= 100; number++) {
                sequence.tell(number);
                Thread.sleep(100);
            }
        }).config("akka.persistence { journal.plugin = akka.persistence.journal.inmem, typed.stash-capacity = 2 }")
                .runsFor(Duration.ofSeconds(10)).tolerates(Fault.SLOW_SERVICE);
    }

    @Test
    void aSlowJournalOverflowsTheStash() {
        String message = assertThrows(AssertionError.class,
                () -> Heddle.settings().executions(50).fuzz(() -> counting(false))).getMessage();

        assertTrue(message.contains("Overflow: the stash of n1 is full, and drops"), message);
        assertTrue(message.contains("(Stash buffer is full)"), message);
    }

    @Test
    void aDropThatNoPropertyNoticesIsAQuestion() {
        String message = assertThrows(AssertionError.class,
                () -> Heddle.settings().seed(1).executions(10).fuzz(() -> counting(true))).getMessage();
        assertTrue(message.contains("no-uncaught-exception full stash drops"), message);
    }
}
