package dev.heddle.api.internal;

import dev.heddle.api.Client;
import dev.heddle.api.Commands;
import dev.heddle.api.Draws;
import dev.heddle.api.NodeSpec;
import dev.heddle.api.internal.command.Addresses;
import dev.heddle.api.internal.command.Translation;
import dev.heddle.harness.failure.HookError;
import dev.heddle.harness.schedule.ObjectText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The commands that the clients of a scenario send. */
public final class ClientCommands {
    /** The end of the text of an answer that does not fit the scenario's class of the same name. */
    private static final String MISFIT = " (of another version)";

    private final List<CommandSource> sources = new ArrayList<>();
    private BiFunction<Draws, Client, ?> probe;
    /** The custom commands, or the commands built from {@link #sources}; null if there are none. */
    private Commands commands;
    private Client nobody;

    /** Adds a kind of command that clients send to the nodes in {@code to}. */
    public void add(List<String> nodes, List<? extends NodeSpec<?>> to, BiFunction<Draws, Client, ?> message) {
        requireOneSource(commands == null);
        for (NodeSpec<?> node : to) {
            if (!nodes.contains(node.name())) {
                throw new IllegalArgumentException("clients send commands to '" + node.name()
                        + "', which is not a node of the scenario; add it to Scenario.of(…)");
            }
        }
        Function<NodeSpec<?>, String> path = node -> node instanceof ChildActor<?> child ? child.path() : "";
        to.stream().collect(Collectors.groupingBy(path, LinkedHashMap::new, Collectors.toList()))
                .forEach((receiver, group) -> sources.add(
                        new CommandSource(group.stream().map(NodeSpec::name).toList(), receiver, message)));
    }

    /** Sets a custom {@link Commands} implementation. */
    public void own(Commands value) {
        requireOneSource(commands == null && sources.isEmpty() && probe == null);
        commands = value;
    }

    private static void requireOneSource(boolean alone) {
        if (!alone) {
            throw new IllegalArgumentException("commands(…) must be the only source of commands; call it once, and"
                    + " remove clientsSend, clientsAsk and answersAgain");
        }
    }

    /** Sets a command that a healthy system answers. */
    public void probe(BiFunction<Draws, Client, ?> command) {
        requireOneSource(commands == null);
        if (probe != null) {
            throw new IllegalArgumentException("answersAgain is called twice; a scenario can have only one probe");
        }
        probe = command;
    }

    /** Completes the commands, once the scenario is defined and its actor library is known. */
    public void complete(ClassLoader loader, Addresses addresses) {
        nobody = addresses.nobody();
        if (!sources.isEmpty()) {
            commands = new DrawnCommands(sources, probe, loader, addresses);
        }
    }

    /** Returns all commands, or null if there are none. */
    Commands all() {
        return commands;
    }

    /** Returns the placeholder client for commands that are only written or inspected, and never sent. */
    public Client nobody() {
        return nobody;
    }

    /** Parses a command. With custom commands, returns the text unchanged. */
    Object command(String text) {
        return all() instanceof DrawnCommands drawn ? drawn.message(text, nobody) : text;
    }

    /** Returns the text of a query that checks a command. */
    String queryText(Object query, String command) {
        return all() instanceof DrawnCommands drawn ? drawn.route(query, drawn.receiver(command)) : query.toString();
    }

    /** Parses an answer. With custom commands, returns the text unchanged. */
    public Object answer(String text) {
        requireFit(text);
        return all() instanceof DrawnCommands drawn ? drawn.read(text) : text;
    }

    /** Returns the text of an answer that a program with its own class path has given. */
    public String response(Object answer, Translation translation) {
        Object own = answer;
        try {
            own = translation.toScenario(answer, nobody::address);
        } catch (IllegalArgumentException e) {
            if (translation.isKnownToScenario(answer) && !(commands instanceof DrawnCommands)) {
                throw misfit(ObjectText.of(answer));
            } else if (translation.isKnownToScenario(answer) && translation.isValue(answer)) {
                return ObjectText.of(answer) + MISFIT;
            }
        }
        return commands.response(own);
    }

    /**
     * Ends the search if an answer belongs to another version of its class, because a property would misread it.
     * Accepts null.
     */
    static void requireFit(String answer) {
        if (answer != null && answer.endsWith(MISFIT)) {
            throw misfit(answer);
        }
    }

    private static HookError misfit(String answer) {
        return HookError.wrong("the scenario", "reads the answer " + answer + ", which cannot be copied to its own"
                + " class of that name; use answers that are the same in all versions, such as strings or HTTP");
    }
}
