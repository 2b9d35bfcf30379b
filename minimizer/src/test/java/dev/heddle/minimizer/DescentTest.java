package dev.heddle.minimizer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.schedule.Event;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class DescentTest {
    private static final Violation WANTED = Fake.violation("wanted");

    /** Proposes to remove one command. */
    private record Removing(int number) implements Pass {
        @Override
        public String name() {
            return "removing " + number;
        }

        @Override
        public Proposals propose(Execution current, Rng order) {
            List<Event> others = current.events().stream()
                    .filter(event -> !event.equals(Fake.command(number)))
                    .toList();
            Iterator<Candidate> one = List.of(Candidate.of(current, others, Matching.EQUAL)).iterator();
            return new Proposals() {
                @Override
                public Candidate next() {
                    return one.hasNext() ? one.next() : null;
                }

                @Override
                public void accepted(Execution smaller) {}
            };
        }
    }

    @Test
    void aPassThatFoundNothingRunsAgainAfterAnotherOneSucceeded() {
        // The second command can be removed only after the first.
        Experiment experiment = new Fake(events -> Fake.numbers(events).equals(List.of(1)) ? null : WANTED);
        Execution smallest = Minimizer.shrink(experiment, List.of(new Removing(2), new Removing(1)),
                Fake.execution(Fake.commands(1, 2), WANTED), Long.MAX_VALUE);
        assertEquals(List.of(), smallest.events());
    }
}
