package dev.heddle.system;

import dev.heddle.api.Commands;
import dev.heddle.api.internal.Hooks;
import dev.heddle.api.internal.RandomDraws;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.strategy.Workload;

/** A scenario's commands as a workload of the engine. */
record ScenarioWorkload(Commands commands) implements Workload {
    @Override
    public String next(int count, Rng rng) {
        return Hooks.call("Commands.next", () -> commands.next(new RandomDraws(rng, count)));
    }

    @Override
    public String probe(int count) {
        return Hooks.call("Commands.probe", () -> commands.probe(count));
    }

    @Override
    public boolean addresses(String node) {
        return Hooks.call("Commands.addresses", () -> commands.addresses(node));
    }

    @Override
    public boolean sends(String command, String node) {
        return Hooks.call("Commands.sends", () -> commands.sends(command, node));
    }

    @Override
    public boolean serves(String answer) {
        return Hooks.call("Commands.serves", () -> commands.serves(answer));
    }
}
