package dev.heddle.akka;

import akka.actor.ActorRef;
import dev.heddle.api.Commands;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.Message;
import dev.heddle.harness.world.Node;
import dev.heddle.harness.world.TargetSystem;

/** A system under test with the commands that a scenario's clients send to it. */
abstract class ScenarioSystem implements TargetSystem {
    /** Null if the scenario has no commands. */
    final Commands commands;

    ScenarioSystem(Commands commands) {
        this.commands = commands;
    }

    @Override
    public final boolean accepts(Node node, String command) {
        return commands == null || Hooks.call("Commands.sends", () -> commands.sends(command, node.name()));
    }

    @Override
    public final String operation(String text) {
        return commands == null
                ? null
                : Hooks.call("Commands.operation(\"" + text + "\")", () -> commands.operation(text));
    }

    @Override
    public final Message command(Endpoint client, Node node, String text, int operation) {
        if (commands == null) {
            throw new IllegalArgumentException("unexpected command \"" + text + "\": the scenario has no commands");
        }
        return message(client, node, text, operation);
    }

    /** Returns the message for a client's command, see {@link #command}. */
    abstract Message message(Endpoint client, Node node, String text, int operation);

    /** Returns the contents of the message for a command's text. */
    final Object contents(String text, ActorRef client) {
        return Hooks.required("Commands.message(\"" + text + "\")", () -> commands.message(text, client));
    }
}
