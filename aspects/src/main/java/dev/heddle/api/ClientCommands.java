package dev.heddle.api;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** The commands that the clients of a scenario send. */
final class ClientCommands {
    private final List<CommandSource> sources = new ArrayList<>();
    private BiFunction<Draws, Client, ?> probe;
    /** The custom commands, or the commands built from {@link #sources}; null if there are none. */
    private Commands commands;

    /** Adds a kind of command that clients send to the nodes in {@code to}. */
    void add(List<String> nodes, List<? extends NodeSpec<?, ?>> to, BiFunction<Draws, Client, ?> message) {
        requireOneSource(commands == null);
        for (NodeSpec<?, ?> node : to) {
            if (!nodes.contains(node.name)) {
                throw new IllegalArgumentException("clients send commands to '" + node.name
                        + "', which is not a node of the scenario; add it to Scenario.of(…)");
            }
        }
        to.stream().collect(Collectors.groupingBy(node -> node.receiver, LinkedHashMap::new, Collectors.toList()))
                .forEach((receiver, group) -> sources.add(
                        new CommandSource(group.stream().map(node -> node.name).toList(), receiver, message)));
    }

    /** Sets a custom {@link Commands} implementation. */
    void own(Commands value) {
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
    void probe(BiFunction<Draws, Client, ?> command) {
        requireOneSource(commands == null);
        if (probe != null) {
            throw new IllegalArgumentException("answersAgain is called twice; a scenario can have only one probe");
        }
        probe = command;
    }

    /** Returns all commands, or null if there are none. */
    Commands all() {
        if (commands == null && !sources.isEmpty()) {
            commands = new DrawnCommands(sources, probe);
        }
        return commands;
    }

    /** Parses a command. With custom commands, returns the text unchanged. */
    Object command(String text) {
        return all() instanceof DrawnCommands drawn ? drawn.message(text) : text;
    }

    /** Returns the text of a query that checks a command. */
    String queryText(Object query, String command) {
        return all() instanceof DrawnCommands drawn ? drawn.route(query, drawn.receiver(command)) : query.toString();
    }

    /** Parses an answer. With custom commands, returns the text unchanged. */
    Object answer(String text) {
        return all() instanceof DrawnCommands drawn ? drawn.read(text) : text;
    }
}
