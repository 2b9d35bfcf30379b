package dev.heddle.examples.philosophers;

import static dev.heddle.api.Property.repliesToEachCommand;
import static dev.heddle.api.Scenario.nodes;
import static dev.heddle.api.akka.Actors.node;

import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.time.Duration;

/** Dining philosophers. Every philosopher that is asked to dine must eventually dine. */
final class PhilosophersScenario {
    /** The time allowed for all meals of an execution, which take 10 ms each. */
    private static final Duration MEALS = Duration.ofMinutes(1);

    /** Philosopher i has fork i on the left and fork i + 1 on the right; the last one's right fork is the first. */
    Scenario philosophers(Setup setup) {
        int count = setup.nodes(2);
        boolean leftFirst = setup.bug("left-first",
                "all philosophers take the left fork first instead of the lower-numbered one");
        return Scenario.of(nodes(count, i -> node("p" + i,
                n -> new Philosopher(n.ref("p" + (i % count + 1)), i == count && !leftFirst))))
                .clientsSend(rng -> Philosopher.DINE)
                .check(repliesToEachCommand(MEALS));
    }
}
