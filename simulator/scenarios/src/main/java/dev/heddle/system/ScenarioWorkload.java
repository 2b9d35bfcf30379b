package dev.heddle.system;

import dev.heddle.api.Commands;
import dev.heddle.harness.inject.command.OperatorAction;
import dev.heddle.harness.inject.command.RequestCatalog;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.inject.command.StatedLoad;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.system.command.ClientCommands;
import dev.heddle.system.command.SeededSource;
import dev.heddle.system.reflection.Hooks;
import dev.heddle.system.workload.WorkloadCommands;
import java.util.List;
import java.util.Optional;

/** A scenario's commands as an engine workload. */
record ScenarioWorkload(Commands commands, ClientCommands clients, RequestCatalog catalog,
        Optional<StatedLoad> load) implements Workload {
    @Override
    public Draw next(int count, Rng rng) {
        return Hooks.call("Commands.next", () -> clients.next(new SeededSource(rng, count), count));
    }

    @Override
    public RequestList requestList() {
        return clients.list();
    }

    @Override
    public boolean drivesLibrary() {
        return commands instanceof WorkloadCommands workload && workload.settings.messages == null;
    }

    @Override
    public boolean isEndless() {
        return commands instanceof WorkloadCommands;
    }

    @Override
    public List<OperatorAction> actions() {
        if (!(commands instanceof WorkloadCommands workload)) {
            return List.of();
        }
        return workload.settings.actions.stream().map(one -> new OperatorAction(one.name(), one.undo())).toList();
    }

    @Override
    public boolean isOnlyList() {
        return clients.isOnlyList();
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
    public boolean serves(String reply) {
        return Hooks.call("Commands.serves", () -> commands.serves(reply));
    }
}
