package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.help.CommandHelp;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.settings.OptionGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** {@code -h} fits a screen, and {@code --help} has every option under a heading. */
class HelpTest {
    private static final int COLUMNS = 80;
    /** A terminal has 24 lines, and the next prompt takes one. */
    private static final int LINES = 23;

    /** An example's words from {@code heddle} on, which may be inside {@code <(...)}. */
    private static final Pattern EXAMPLE = Pattern.compile("(?m)^  # .*\n  .*?heddle ([^)\n]*)");
    private static final Pattern OPTION_NAME = Pattern.compile("--[a-z][a-z-]*");

    static Stream<String> subcommands() {
        return CommandTree.parser().getSubcommands().keySet().stream().map(name -> "heddle " + name);
    }

    static Stream<String> commands() {
        return Stream.concat(Stream.of("heddle"), subcommands());
    }

    private static String output(String commandLine) {
        CliRun run = CliRun.toy(Stream.of(commandLine.split(" ")).skip(1).toArray(String[]::new));
        assertEquals(ExitCode.OK, run.exit(), run.toString());
        assertEquals("", run.err());
        return run.out();
    }

    private static CommandSpec spec(String subcommand) {
        return CommandTree.parser().getSubcommands().get(subcommand.split(" ")[1]).getCommandSpec();
    }

    /** Returns the first column of the tables below a heading, or an empty list if the page lacks the heading. */
    private static List<String> termsUnder(String heading, String page) {
        return page.lines().dropWhile(line -> !line.equals(heading + ":")).takeWhile(line -> !line.isEmpty())
                .filter(line -> line.matches("  \\S.*"))
                .map(line -> line.strip().split("  ")[0]).toList();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void theShortPageFitsAScreenAndPointsToTheFullPage(String command) {
        String page = output(command + " -h");

        assertTrue(page.lines().count() <= LINES, page);
        assertTrue(page.endsWith("'" + command + " --help'.\n"), page);
    }

    @ParameterizedTest
    @MethodSource("commands")
    void noLineIsWiderThanATerminal(String command) {
        String pages = output(command + " -h") + output(command + " --help");

        assertEquals(List.of(), pages.lines().filter(line -> line.length() > COLUMNS).toList());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void theParserAcceptsEveryExample(String command) {
        List<String> examples = EXAMPLE.matcher(output(command + " -h")).results().map(one -> one.group(1)).toList();

        assertFalse(examples.isEmpty(), "no example");
        for (String example : examples) {
            assertTrue(("heddle " + example).startsWith(command), example);
            assertDoesNotThrow(() -> CommandTree.parser().parseArgs(example.replace("'", "").split(" ")), example);
        }
    }

    @ParameterizedTest
    @MethodSource("subcommands")
    void theFullPageHasEachOptionOnceUnderAHeading(String command) {
        String page = output(command + " --help");
        List<String> listed = new ArrayList<>();
        for (OptionGroup group : OptionGroup.values()) {
            for (String term : termsUnder(group.heading(), page)) {
                OPTION_NAME.matcher(term).results().map(MatchResult::group).forEach(listed::add);
            }
        }
        List<String> expected = spec(command).options().stream().map(OptionSpec::longestName).sorted().toList();

        assertEquals(expected, listed.stream().sorted().toList());
        assertEquals(List.of("-h", "--help", "-V, --version"), termsUnder("Get help", page));
    }

    @Test
    void theProgramsFullPageHasEachCommandOnceUnderAHeading() {
        String page = output("heddle --help");
        List<String> listed = Stream.of("Find failures", "Understand a failure", "Check your setup")
                .flatMap(heading -> termsUnder(heading, page).stream()).map(name -> "heddle " + name).sorted().toList();

        assertEquals(subcommands().sorted().toList(), listed);
    }

    @ParameterizedTest
    @MethodSource("commands")
    void propertiesAreNotCalledInvariants(String command) {
        String pages = (output(command + " -h") + output(command + " --help")).toLowerCase(Locale.ROOT);

        assertFalse(pages.contains("invariant"), pages);
    }

    @Test
    void helpIsAboutTheCommandWhereverTheOptionStands() {
        assertEquals(output("heddle fuzz -h"), output("heddle fuzz toy --seed 1 -h"));
        assertEquals(output("heddle fuzz --help"), output("heddle --help fuzz toy"));
    }

    @Test
    void anOptionWithoutAHeadingIsAnError() {
        CommandSpec command = CommandSpec.create().addOption(OptionSpec.builder("--new").build());

        assertEquals("--new has no heading; annotate it with @ListedUnder",
                assertThrows(IllegalStateException.class, () -> new CommandHelp().fullPage(command)).getMessage());
    }
}
