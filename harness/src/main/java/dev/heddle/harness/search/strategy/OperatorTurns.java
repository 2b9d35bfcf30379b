package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.OperatorAction;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.util.List;
import java.util.Optional;

/** The operator of one round. Like a careful person, it undoes one weakening action before it begins the next. */
final class OperatorTurns {
    private final World world;
    private final Workload workload;
    private final ClientProgress progress;
    private final Rng rng;
    private final List<OperatorAction> actions;
    /** The command that undoes the last weakening action, until it has succeeded. */
    private Optional<String> undo = Optional.empty();

    OperatorTurns(RoundContext round, Rng rng) {
        this.rng = rng;
        world = round.world();
        workload = round.settings().workload();
        progress = round.progress();
        boolean takesPart = round.settings().sendsCommands() && rng.chance(Profile.OFTEN);
        actions = takesPart ? rng.subset(workload.actions()) : List.of();
    }

    boolean takesPart() {
        return !actions.isEmpty();
    }

    /** Returns the operator's next command, or an empty list if no node can receive it. */
    List<ExternalAction> next() {
        undo = undo.filter(command -> !progress.takeCompleted(command));
        OperatorAction action = rng.pick(actions);
        if (action.undo().isPresent() && undo.isPresent()) {
            return send(undo.get());
        }
        VictimChoice choice = rng.chance(Profile.RARELY) ? VictimChoice.LEADER : VictimChoice.ANY_ONE;
        String member = choice.draw(VictimChoice.replicas(world), world.leadership().leaders(), rng).get(0).name();
        action.undo().ifPresent(name -> undo = Optional.of(name + " " + member));
        return send(action.name() + " " + member);
    }

    private List<ExternalAction> send(String command) {
        List<Node> receivers =
                world.nodes().stream().filter(node -> node.up() && workload.addresses(node.name())).toList();
        if (receivers.isEmpty()) {
            return List.of();
        }
        VictimChoice choice = rng.chance(Profile.MOSTLY) ? VictimChoice.LEADER : VictimChoice.ANY_ONE;
        Node receiver = choice.draw(receivers, world.leadership().leaders(), rng).get(0);
        return List.of(new Command(OperatorAction.CLIENT, receiver.name(), command));
    }
}
