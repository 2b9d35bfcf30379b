package dev.heddle.system;

import dev.heddle.api.Commands;
import dev.heddle.api.internal.ClientCommands;
import dev.heddle.api.internal.Hooks;
import dev.heddle.api.internal.RandomDraws;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.strategy.Workload;

/** A scenario's commands as a workload of the engine. */
record ScenarioWorkload(Commands commands, ClientCommands clients) implements Workload {
    @Override
    public Draw next(int count, Rng rng) {
        return Hooks.call("Commands.next", () -> clients.next(new RandomDraws(rng, count)));
    }

    @Override
    public Draw probe(int count) {
        return Hooks.call("Commands.probe", () -> clients.probe(count));
    }

    @Override
    public boolean addresses(String node) {
        return Hooks.call("Commands.addresses", () -> commands.addresses(node));
    }

    @Override
    public boolean canRedirect(String command, String from, String to) {
        return clients.canRedirect(command, from, to);
    }

    @Override
    public boolean serves(String answer) {
        return Hooks.call("Commands.serves", () -> commands.serves(answer));
    }
}
