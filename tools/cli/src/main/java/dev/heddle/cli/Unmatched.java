package dev.heddle.cli;

import dev.heddle.harness.schedule.Similarity;
import dev.heddle.runner.Nearest;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;

/**
 * An unrecognized argument. Picocli's suggestions are not used, as they miss transposed letters.
 *
 * @param command the subcommand that received the argument, or the root command
 */
record Unmatched(String word, CommandLine command) {
    /** Returns true if the argument appears where a command is expected. The message then lists all commands. */
    boolean isCommand() {
        return command.getParent() == null && !word.startsWith("-");
    }

    /** Returns one line: what is wrong, and how to fix it. */
    String message() {
        boolean program = command.getParent() == null;
        if (!word.startsWith("-")) {
            return program
                    ? Nearest.unknown("command", word, command.getSubcommands().keySet())
                    : "unexpected argument '" + word + "'";
        }
        String name = word.replaceFirst("=.*", "");
        List<String> others = (program ? command : command.getParent()).getSubcommands().values().stream()
                .filter(other -> other != command && other.getCommandSpec().optionsMap().containsKey(name))
                .map(CommandLine::getCommandName)
                .toList();
        if (others.isEmpty()) {
            return "unknown option '" + word + "'" + hint(name);
        }
        return program
                ? "put " + name + " after the command: heddle " + others.get(0) + " " + name
                : command.getCommandName() + " has no option " + name
                        + " (available for " + String.join(", ", others) + ")";
    }

    private String hint(String name) {
        Set<String> known = new TreeSet<>(command.getCommandSpec().optionsMap().keySet());
        command.getSubcommands().values().forEach(sub -> known.addAll(sub.getCommandSpec().optionsMap().keySet()));
        known.removeIf(option -> !option.startsWith("--"));
        return Similarity.hint(name, known);
    }
}
