package dev.heddle.cli.help;

import dev.heddle.runner.settings.OptionGroup;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The help of a subcommand. The command supplies its examples and common options, and its parser has the rest. */
public final class CommandHelp {
    private final List<Example> examples = new ArrayList<>();
    private final Map<String, String> commonOptions = new LinkedHashMap<>();
    private final Map<String, String> ownDescriptions = new HashMap<>();

    record Example(String purpose, String commandLine) {}

    /** Adds an example to both pages. */
    public CommandHelp example(String purpose, String commandLine) {
        examples.add(new Example(purpose, commandLine));
        return this;
    }

    /** Adds an option that most people need to the short page, with a description of one line. */
    public CommandHelp common(String option, String description) {
        commonOptions.put(option, description);
        return this;
    }

    /** Replaces an option's description on the full page. That of a setting covers all commands and build tools. */
    public CommandHelp describing(String option, String description) {
        ownDescriptions.put(option, description);
        return this;
    }

    /** Returns the page for {@code -h}. */
    public List<String> shortPage(CommandSpec command) {
        HelpText text = introduction(command);
        if (!commonOptions.isEmpty()) {
            Map<String, String> rows = new LinkedHashMap<>();
            commonOptions.forEach((name, description) -> rows.put(term(option(command, name)), description));
            text.section("Common options:");
            text.table(rows);
        }
        text.section("For all options, run '" + command.qualifiedName() + " --help'.");
        return text.lines();
    }

    /** Returns the page for {@code --help}. */
    public List<String> fullPage(CommandSpec command) {
        HelpText text = introduction(command);
        Map<OptionGroup, Map<String, String>> groups = rowsByGroup(command);
        List<String> terms = new ArrayList<>(HelpOptions.rows().keySet());
        groups.values().forEach(rows -> terms.addAll(rows.keySet()));
        int column = HelpText.columnAfter(terms);
        groups.forEach((group, rows) -> {
            text.section(group.heading() + ":");
            text.table(rows, column);
        });
        text.section(HelpOptions.HEADING);
        text.table(HelpOptions.rows(), column);
        text.section(HelpOptions.REFERENCE);
        return text.lines();
    }

    private HelpText introduction(CommandSpec command) {
        HelpText text = new HelpText();
        text.paragraph(String.join(" ", command.usageMessage().description()));
        StringBuilder usage = new StringBuilder("Usage: " + command.qualifiedName());
        Map<String, String> parameters = new LinkedHashMap<>();
        for (PositionalParamSpec parameter : command.positionalParameters()) {
            usage.append(' ').append(synopsis(parameter));
            parameters.put(parameter.paramLabel(), String.join(" ", parameter.description()));
        }
        text.section(usage + " [OPTIONS]");
        text.table(parameters);
        text.examples(examples);
        return text;
    }

    private Map<OptionGroup, Map<String, String>> rowsByGroup(CommandSpec command) {
        Map<OptionSpec, String> replaced = new HashMap<>();
        ownDescriptions.forEach((name, description) -> replaced.put(option(command, name), description));
        Map<OptionGroup, Map<String, String>> groups = new EnumMap<>(OptionGroup.class);
        for (OptionSpec option : command.options()) {
            if (option.usageHelp() || option.versionHelp()) {
                continue;
            }
            String description = replaced.getOrDefault(option, String.join(" ", option.description()));
            groups.computeIfAbsent(groupOf(option), group -> new LinkedHashMap<>()).put(term(option), description);
        }
        return groups;
    }

    private static OptionGroup groupOf(OptionSpec option) {
        if (option.userObject() instanceof OptionGroup group) {
            return group;
        }
        if (option.userObject() instanceof Field field && field.isAnnotationPresent(ListedUnder.class)) {
            return field.getAnnotation(ListedUnder.class).value();
        }
        throw new IllegalStateException(option.longestName() + " has no heading; annotate it with @ListedUnder");
    }

    private static OptionSpec option(CommandSpec command, String name) {
        OptionSpec option = command.findOption(name);
        if (option == null) {
            throw new IllegalStateException("the help of " + command.name() + " names the unknown option " + name);
        }
        return option;
    }

    /** Returns an option as the user types it, such as {@code -o, --output FILE}. */
    private static String term(OptionSpec option) {
        String names = String.join(", ", option.names());
        boolean takesValue = option.arity().max() > 0;
        return takesValue ? names + " " + option.paramLabel() : names;
    }

    private static String synopsis(PositionalParamSpec parameter) {
        String label = parameter.isMultiValue() ? parameter.paramLabel() + "..." : parameter.paramLabel();
        return parameter.arity().min() == 0 ? "[" + label + "]" : label;
    }
}
