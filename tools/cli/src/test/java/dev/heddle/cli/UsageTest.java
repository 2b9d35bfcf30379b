package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.option.SettingOptions;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.settings.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bad input: exit code 2, one line that says what to do, valid JSON. */
class UsageTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "fuz toy                              | unknown command 'fuz'; did you mean fuzz?",
        "--jsn                                | unknown option '--jsn'; did you mean --json?",
        "--seed 1 fuzz toy                    | put --seed after the command: heddle fuzz --seed",
        "minimize x --jobs 2                  | minimize has no option --jobs",
        "minimize x --bug toy                 | minimize has no option --bug (available for fuzz",
        "fuzz toy --jbos 1                    | unknown option '--jbos'; did you mean --jobs?",
        "fuzz toy -q                          | unknown option '-q' (see heddle fuzz --help)",
        "debug x.schedule                     | cannot find file 'x.schedule'",
        "minimize                             | missing required parameter",
        "minimize no.schedule                 | cannot find file 'no.schedule'",
        "minimize no.schedule --time soon     | --time",
        "``                                   | missing command; use one of init, fuzz, test, merge, replay,"
                + " minimize, debug, report, export, audit, list",
        "fuzz                                 | missing required parameter: 'TARGET'",
        "fuzz toi                             | unknown target 'toi'; did you mean toy?",
        "fuzz com.example.Mine                | specify its location with --classpath JARS",
        "fuzz com.example.Mine --classpath /no/such.jar | classpath: cannot find '/no/such.jar'",
        "fuzz toy --classpath target/classes  | 'toy' is bundled, so --classpath has no effect: remove it",
        "list toy --classpath target/classes  | 'toy' is bundled, so --classpath has no effect",
        "list --classpath target/classes      | list com.example.MyScenario --classpath my.jar",
        "debug toy --classpath target/classes | 'toy' is bundled, so --classpath has no effect",
        "audit toy --classpath target/classes | 'toy' is bundled, so --classpath has no effect",
        "fuzz toy --classpath pom.xml         | classpath: 'pom.xml' is neither a directory of classes nor a jar",
        "list --classpath pom.xml             | classpath: 'pom.xml' is neither a directory of classes nor a jar",
        "fuzz toy --classpath=                | --classpath: no jars found in ''; specify the jars and directories",
        "fuzz toy --classpath src/*           | --classpath: no jars found in 'src/*'",
        "fuzz toy --classpath no/such/*       | classpath: cannot list the jars in 'no/such/*'; correct the directory",
        "fuzz toy toy                         | unexpected argument 'toy'",
        "fuzz toy --bgu x                     | unknown option '--bgu'; did you mean --bug?",
        "fuzz toy --bug greedy-54             | unknown bug 'greedy-54'; did you mean greedy-45?",
        "fuzz toy --bug raft-99               | ./heddle list toy shows them",
        "fuzz toy --bug greedy-45 --bug full-46 | replace the same rule",
        "fuzz toy --bug none --bug greedy-45  | --bug none cannot be combined with another --bug",
        "fuzz toy --target-option polit=very  | unknown target option 'polit'; did you mean polite?",
        "fuzz toy --target-option fixed --nodes 7 | --nodes 7: toy always has 2 nodes (n1, n2); remove --nodes",
        "fuzz toy --bug greedy-45,full-46     | replace the same rule",
        "fuzz toy --out=                      | --out is empty",
        "replay x --trace=                    | --trace is empty",
        "replay x --trace /                   | --trace: '/' is a directory; specify a file",
        "fuzz toy --target-option =x          | must be K or K=V",
        "fuzz toy --property fairshare        | unknown property 'fairshare'; did you mean fair-share?",
        "fuzz toy --property                  | missing required parameter for option '--property'",
        "fuzz toy --invariant fair-share      | unknown option '--invariant'",
        "fuzz toy --skip-property fairshare   | unknown property 'fairshare'; did you mean fair-share?",
        "fuzz toy --invarient x               | unknown option '--invarient' (see heddle fuzz --help)",
        "replay x --no-story                  | unknown option '--no-story'",
        "replay x --as-test --no-explanation  | --as-test cannot be combined with",
        "fuzz toy --network tcp               | unknown network 'tcp'",
        "fuzz toy --timing simulatd           | unknown timing 'simulatd'; did you mean simulated?",
        "fuzz toy --faults crsh               | unknown fault 'crsh'; did you mean crash?",
        "fuzz toy --property durability       | unknown property 'durability'",
        "fuzz toy --weights crash=1           | the fault 'crash' is disabled; enable it with --faults crash",
        "fuzz toy --faults crash --weights heal=1 | enable it with --faults crash,partition",
        "fuzz toy --weights drop=1            | 'drop' is not available on a fifo network",
        "fuzz toy --faults drop | is not available on a fifo network; remove it, or set the network to udp",
        "fuzz Paxos.java                      | 'Paxos.java' is a source file",
        "fuzz toy --faults none,crash         | faults: 'none' cannot be combined with 'crash'",
        "fuzz toy --timing simulated --weights timer=1 | --weights 'timer' has no effect in simulated time",
        "fuzz toy --weights comand=3          | unknown weight 'comand'; did you mean command?",
        "fuzz toy --weights command=-1        | must be of the form KIND=NUMBER",
        "fuzz toy --weights timer=1,timer=2   | --weights 'timer' is specified twice",
        "fuzz toy --weights timer=1e3         | (digits and a decimal point)",
        "fuzz toy --target-option polite --target-option polite=very | 'polite' is specified twice",
        "fuzz toy --weights command           | must be of the form KIND=NUMBER",
        "fuzz toy --nodes 0                   | --nodes must be from 1 to 1000",
        "fuzz toy --nodes four                | --nodes must be a number, was 'four'",
        "fuzz toy --jobs 1.5                  | --jobs must be a number, was '1.5'",
        "fuzz toy --jobs 9999999999           | --jobs must be from 1 to 1024, was 9999999999",
        "fuzz toy --executions ten            | --executions must be a number, was 'ten'",
        "fuzz toy --keep-going=maybe          | 'maybe' is not a boolean",
        "fuzz toy --commands -1               | --commands must be at least 0",
        "fuzz toy --executions 0              | --executions must be at least 1",
        "fuzz toy --time 60                   | a positive number and a unit",
        "fuzz toy --jobs 0                    | --jobs must be from 1",
        "fuzz toy --jobs 2000                 | --jobs must be from 1 to 1024, was 2000",
        "fuzz toy --max-deliveries 0          | --max-deliveries must be at least 1",
        "fuzz toy --out /dev/null/x           | cannot write to '/dev/null/x' ('/dev/null' is not a directory);"
                + " specify another directory with --out DIR",
        "fuzz toy --seed x                    | --seed must be a number, was 'x'",
        "fuzz toy --seed 99999999999999999999 | must be a number, was '99999999999999999999'",
        "replay                               | missing required parameter: 'SCHEDULE'",
        "replay /no/such.schedule             | cannot find file '/no/such.schedule'",
        "replay /                             | '/' is not a file",
        "replay a b --trace t                 | --trace takes one schedule",
        "replay a --times 0                   | --times must be at least 1",
        "audit toi                            | unknown target or schedule 'toi'; did you mean toy?",
        "audit nofile                         | specify a schedule file, or a scenario class"
                + " with --classpath JARS",
        "debug nofile                         | unknown target or schedule 'nofile'",
        "audit toy --executions 1 --record /  | cannot write the recording '/' (it is a directory)",
        "audit /no/such.schedule              | cannot find file",
        "audit toy --executions 0             | --executions must be at least 1",
        "audit ../../raft-target/baselines/raft-45.schedule --bug none | --bug has no effect on a schedule",
        "audit ../../raft-target/baselines/raft-45.schedule --seed 1 | --seed has no effect on a schedule",
        "audit ../../raft-target/baselines/raft-45.schedule --faults all | --faults has no effect on a schedule",
        "debug ../../raft-target/baselines/raft-45.schedule --seed 1 | --seed has no effect on a schedule",
        "audit ../../raft-target/baselines/raft-45.schedule | unknown target 'raft'",
        "list toi                             | unknown target 'toi'; did you mean toy?",
    })
    void badInputIsRejected(String commandLine, String message) {
        List<String> arguments = new ArrayList<>(commandLine.isEmpty() ? List.of() : List.of(commandLine.split(" +")));
        CliRun plain = CliRun.toy(arguments.toArray(String[]::new));
        assertEquals(ExitCode.USAGE, plain.exit(), plain.toString());
        assertTrue(plain.err().startsWith("heddle: "), plain.err());
        assertTrue(plain.err().contains(message), plain.err());
        assertEquals(1, plain.err().lines().count(), plain.err());
        assertEquals("", plain.out());

        if (!arguments.isEmpty()) {
            arguments.add(1, "--json");
            CliRun json = CliRun.toy(arguments.toArray(String[]::new));
            assertEquals(ExitCode.USAGE, json.exit(), json.toString());
            assertEquals("error", json.json().get("outcome"));
            assertEquals(2L, json.json().get("exit"));
        }
    }

    @Test
    @Tag("linux")
    void aDirectoryThatTakesNoFilesIsRejected() {
        badInputIsRejected("fuzz toy --out /proc/x", "cannot write to '/proc/x' (cannot create a file in /proc)");
    }

    @Test
    void stacksAreForDebuggingOnly() {
        assertTrue(CliRun.toy("fuzz", "toi", "--debug").err().contains("\tat "));
        assertFalse(CliRun.toy("fuzz", "toi").err().contains("\tat "));
    }

    @Test
    void helpAndVersionAreNoErrors() {
        for (String command : List.of("fuzz", "replay", "audit", "list")) {
            CliRun help = CliRun.toy(command, "--help");
            assertEquals(ExitCode.OK, help.exit());
            assertTrue(help.out().contains("Usage: heddle " + command), help.out());
        }
        CliRun version = CliRun.toy("--version");
        assertEquals(ExitCode.OK, version.exit());
        assertTrue(version.out().matches("(?s)Heddle .*\nJDK .*\nAkka .*\n"), version.out());
    }

    @Test
    void theExecutionsOptionStatesTheDefaultOfAnAudit() {
        String help = CliRun.toy("audit", "--help").out().replaceAll("\\s+", " ");
        assertTrue(help.contains("executions. Default: " + AuditCommand.DEFAULT_EXECUTIONS + "."), help);
        assertTrue(Settings.EXECUTIONS.description().contains(AuditCommand.DEFAULT_EXECUTIONS + " for an audit"));
    }

    @Test
    void theCommandLineWarnsOfSettingsThatOnlyBuildsRead() {
        assertEquals(List.of("HEDDLE_SEED has no effect on the command line; use --seed"),
                new SettingOptions(Settings.ofFuzz()).ignored(Map.of("HEDDLE_SEED", "7", "HEDDLE_CACHE", "off")));
    }

    @Test
    void negativeSeedIsAccepted() {
        assertEquals(ExitCode.OK, CliRun.toy("replay", "--help", "--debug").exit());
        assertTrue(CliRun.toy("fuzz", "toy", "--seed", "-5", "--executions", "0").err().contains("--executions"));
    }

    @Test
    void commandsAndOptionsAreCompleted() {
        CliRun run = CliRun.toy("completion");
        assertEquals(ExitCode.OK, run.exit(), run.toString());
        for (String part : List.of("_picocli_heddle_fuzz()", "_picocli_heddle_export()", "--max-deliveries",
                "\"toy\"", "\"udp\"", "\"half-open\"")) {
            assertTrue(run.out().contains(part), part);
        }
    }
}
