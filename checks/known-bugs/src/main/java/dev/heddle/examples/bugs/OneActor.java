package dev.heddle.examples.bugs;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.Props;
import dev.heddle.api.Client;
import dev.heddle.api.Commands;
import dev.heddle.api.Fault;
import dev.heddle.api.RandomSource;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.invariants.GeneralInvariants;
import dev.heddle.system.Invariants;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Base class for scenarios with a single top-level actor. Each command is a random word followed by a sequence number,
 * such as {@code open 3}. The default property is that every command is eventually answered.
 */
abstract class OneActor implements Commands {
    private final int maxCommands;
    private final List<String> words;

    OneActor(int maxCommands, String... words) {
        this.maxCommands = maxCommands;
        this.words = List.of(words);
    }

    /** Returns the props of the actor under test. */
    abstract Props props(Setup setup);

    /** Returns the property that the bug violates. */
    Invariant property() {
        return GeneralInvariants.noProgress(answer -> true);
    }

    /** Returns the faults needed to trigger the bug. */
    Set<Fault> faults() {
        return Set.of();
    }

    final Scenario scenario(Setup setup) {
        Props props = props(setup);
        return Scenario.of(node("actor", node -> props))
                .asynchronous()
                .commands(this)
                .recoversWithin(Duration.ofSeconds(30), 1)
                .check(Invariants.properties(property()))
                .tolerates(faults().toArray(Fault[]::new))
                .config("""
                        akka.persistence.journal.plugin = akka.persistence.journal.inmem
                        # Messages may wait while timers fire, so no number of attempts is enough.
                        akka.reliable-delivery.producer-controller.durable-queue.retry-attempts = 1000000000
                        """);
    }

    @Override
    public final String next(RandomSource rng) {
        return (rng.number() - 1) < maxCommands ? words.get(rng.between(0, words.size() - 1)) + " " + (rng.number() - 1)
                : null;
    }

    @Override
    public Object message(String text, Client client) {
        return text;
    }
}
