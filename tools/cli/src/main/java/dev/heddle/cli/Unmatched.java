package dev.heddle.cli;

import dev.heddle.harness.schedule.Similarity;
import dev.heddle.runner.Nearest;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * An unrecognized argument. Picocli's suggestions are not used, as they miss transposed letters.
 *
 * @param command the subcommand that received the argument, or the root command
 */
record Unmatched(String word, CommandLine command) {
    /** Returns true if the argument appears where a command is expected. The message then lists all commands. */
    boolean isCommand() {
        return isBeforeCommand() && !isOption();
    }

    /** Returns one line: what is wrong, and how to fix it. */
    String message() {
        if (isCommand()) {
            return Nearest.unknown("command", word, command.getSubcommands().keySet());
        }
        if (!isOption()) {
            return "unexpected argument '" + word + "'";
        }
        String name = word.replaceFirst("=.*", "");
        List<String> others = otherCommandsWith(name);
        if (others.isEmpty()) {
            return "unknown option '" + word + "'" + Similarity.hint(name, suggestedOptions());
        }
        if (isBeforeCommand()) {
            return "put " + name + " after the command: heddle " + others.get(0) + " " + name;
        }
        return command.getCommandName() + " has no option " + name
                + " (available for " + String.join(", ", others) + ")";
    }

    private boolean isBeforeCommand() {
        return command.getParent() == null;
    }

    private boolean isOption() {
        return word.startsWith("-");
    }

    private List<String> otherCommandsWith(String option) {
        CommandLine root = isBeforeCommand() ? command : command.getParent();
        return root.getSubcommands().values().stream()
                .filter(other -> other != command && other.getCommandSpec().optionsMap().containsKey(option))
                .map(CommandLine::getCommandName)
                .toList();
    }

    /** Returns the long options of the command and its subcommands. */
    private Set<String> suggestedOptions() {
        return Stream.concat(Stream.of(command), command.getSubcommands().values().stream())
                .flatMap(one -> one.getCommandSpec().options().stream())
                .map(OptionSpec::longestName)
                .filter(name -> name.startsWith("--"))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
