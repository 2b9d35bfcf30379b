package dev.heddle.cli;

import dev.heddle.cli.help.CommandHelp;
import dev.heddle.cli.option.SettingOptions;
import dev.heddle.runner.StatusDisplay;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.SettingValues;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** A {@code heddle} subcommand. Calling it returns the exit code. */
abstract class Subcommand implements Callable<Integer> {
    @ParentCommand
    private CommandTree root;

    @Spec
    private CommandSpec spec;

    private final SettingOptions options;
    /** Read on first use and then kept, so that each warning is printed once. */
    private Optional<SettingValues> values = Optional.empty();

    Subcommand() {
        this(List.of());
    }

    /** Creates a command that has an option for each of these settings. */
    Subcommand(List<Setting<?>> settings, Setting<?>... more) {
        options = new SettingOptions(Stream.concat(settings.stream(), Stream.of(more)).toList());
    }

    /** Returns this command's examples, and the options that most people need. */
    abstract CommandHelp help();

    /** Returns this command's parser, with options for its fields and settings. */
    final CommandLine parser() {
        CommandLine parser = new CommandLine(this);
        options.addTo(parser.getCommandSpec());
        return parser;
    }

    /** Returns the settings given on the command line. */
    final SettingValues settings() {
        if (values.isEmpty()) {
            options.ignored(System.getenv()).forEach(output()::remark);
            values = Optional.of(options.read(spec));
        }
        return values.orElseThrow();
    }

    /** Reads a schedule, and applies the properties selected on the command line, if any. */
    final ScheduleFile readSchedule(String name) {
        SearchSettings given = new SearchSettings(settings());
        ScheduleFile file = ScheduleFile.read(name);
        return file.withHeader(given.withChecks(file.schedule().header()));
    }

    final Environment environment() {
        return root.environment;
    }

    final Output output() {
        return root.output;
    }

    final StatusDisplay status() {
        return root.environment.status();
    }
}
