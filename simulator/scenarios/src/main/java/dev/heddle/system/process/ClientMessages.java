package dev.heddle.system.process;

import dev.heddle.api.Client;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.host.AppVersion;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.system.codec.Translation;
import dev.heddle.system.definition.Definition;

/** Client commands and replies, represented in one process's classes. */
public final class ClientMessages {
    private final Definition scenario;
    private final Node node;
    /** The converter to the process's classes, or null if the process uses the scenario's classpath. */
    private final Translation translation;

    public ClientMessages(Definition scenario, SimulatedProcess process) {
        this.scenario = scenario;
        node = process.node();
        translation = scenario.translation(process.loader());
    }

    /** Returns the message for a command, with the address of the client that receives its reply. */
    public Object message(ArrivedCommand command, Client client) {
        if (translation == null) {
            return command.contents().apply(client);
        }
        Object original = command.contents().apply(scenario.clientCommands().nobody());
        try {
            return translation.toProgram(original, client::address);
        } catch (IllegalArgumentException e) {
            throw HookError.wrong("the command " + command.arrived().text(), "does not match the classes of "
                    + (node.version() == AppVersion.ONLY ? "the program" : node.version().words()) + " on "
                    + node.name() + " (" + e.getMessage() + "); send only commands that exist on both classpaths");
        }
    }

    /** Converts a message to the reply that a client receives; see {@link Reply#error}. */
    public Reply reply(Object reply, boolean error) {
        if (translation == null) {
            return scenario.clientCommands().reply(reply, error);
        }
        return scenario.clientCommands().translatedReply(reply, error, translation);
    }
}
