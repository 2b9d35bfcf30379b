package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The complete messages about unrecognized arguments. */
class UnmatchedTest {
    private final CommandLine root = command("--help")
            .addSubcommand("fuzz", command("--seed", "--jobs"))
            .addSubcommand("audit", command("--seed"))
            .addSubcommand("report", command("-o", "--output"));

    private static CommandLine command(String... options) {
        CommandSpec spec = CommandSpec.create();
        for (String option : options) {
            spec.addOption(OptionSpec.builder(option).build());
        }
        return new CommandLine(spec);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                   | fuz          | unknown command 'fuz'; did you mean fuzz? (known: fuzz, audit, report)
                   | --seed=1     | put --seed after the command: heddle fuzz --seed
                   | --hlep       | unknown option '--hlep'; did you mean --help?
                   | --jbos       | unknown option '--jbos'; did you mean --jobs?
            fuzz   | extra        | unexpected argument 'extra'
            fuzz   | --sede=12345 | unknown option '--sede=12345'; did you mean --seed?
            fuzz   | -o           | fuzz has no option -o (available for report)
            report | --seed=1     | report has no option --seed (available for fuzz, audit)
            report | --jbos       | unknown option '--jbos'
            report | -q           | unknown option '-q'
            """)
    void namesTheMistakeAndTheFix(String subcommand, String argument, String message) {
        CommandLine command = subcommand == null ? root : root.getSubcommands().get(subcommand);
        assertEquals(message, new Unmatched(argument, command).message());
    }
}
