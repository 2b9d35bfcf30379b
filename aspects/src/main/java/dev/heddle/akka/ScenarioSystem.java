package dev.heddle.akka;

import akka.actor.ActorRef;
import com.typesafe.config.Config;
import dev.heddle.akka.jdk.Unwind;
import dev.heddle.api.Commands;
import dev.heddle.api.Definition;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.HookError;
import dev.heddle.harness.world.Message;
import dev.heddle.harness.world.Node;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.UncontrolledBehavior;
import dev.heddle.harness.world.World;
import java.util.function.Supplier;

/** A system under test with the commands that a scenario's clients send to it. */
abstract class ScenarioSystem implements TargetSystem {
    final Definition definition;
    /** Null if the scenario has no commands. */
    final Commands commands;
    /** The configuration of the shared actor system, or the settings that override those of a cluster's nodes. */
    final Config config;
    final ClassLoader loader;
    final World world;

    ScenarioSystem(Definition definition, Config config, ClassLoader loader, World world) {
        this.definition = definition;
        this.config = config;
        this.loader = loader;
        this.world = world;
        commands = definition.commands();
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

    /** Runs start-up code, and reports an uncontrolled call in it as an error of the scenario. */
    final <T> T runStartUp(SystemController controller, String what, Supplier<T> code) {
        try {
            return controller.call(() -> Hooks.call(what, code));
        } catch (Unwind refused) {
            UncontrolledBehavior uncontrolled = world.uncontrolled();
            throw HookError.wrong(what, "did something that Heddle cannot control: " + (uncontrolled == null
                    ? refused.getMessage()
                    : uncontrolled.what() + "; " + uncontrolled.remedy()));
        }
    }
}
