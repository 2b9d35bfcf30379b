package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A search passes only if the application came up and its properties were decided. */
@Tag("long")
class EarnedPassTest {
    @TempDir
    private Path out;

    private void expect(String scenario, String options, int exit, String words) {
        CliRun run = CliRun.fuzzCase(scenario, out, "--no-minimize " + options);

        assertEquals(exit, run.exit(), run::toString);
        assertTrue((run.out() + run.err()).contains(words), run::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            terminatesItsSystem       | 14 | it logged "the key is missing" and exited
            givesUpSilently           | 14 | app did not come up in 5 of 5 executions: it looked up the host db
            retriesForEver            | 14 | it looked up the host db
            exitsOnAnotherThread      |  2 | startup of app called System.exit(3)
            exitsInAFuture            |  2 | startup of app called System.exit(3)
            printsItsError            | 14 | no space
            lacksALoggingBackend      | 14 | it logged "cannot bind" and exited
            logsAStackTrace           | 14 | "ERROR giving up" with the cause "java.sql.SQLException: no driver" and
            lingers                   | 14 | it logged "cannot bind" before any fault was injected
            failsInAFuture            | 14 | no key in a future that was never read
            failsInAnExecutor         | 14 | no key in a future that was never read
            failsInAForkJoinTask      | 14 | no key in a future that was never read
            waitsForEver              | 14 | its main method blocks forever
            joinsAFailedForkJoinTask  |  0 | no violation
            handlesAFailedFuture      |  0 | no violation
            handlesAFailedTask        |  0 | no violation
            oneOfTwoFails             | 14 | worker did not come up
            servesOnlyErrors          | 10 | no-server-error violated
            findsNoPage               | 14 | never succeeded: it got
            onlyRedirects             | 14 | never succeeded: it got
            findsSomePages            |  0 | no violation
            acceptsButNeverAnswers    | 14 | never succeeded: it was not handled
            exitsAfterItsWork         |  0 | no violation
            oneOfTwoHangs             | 14 | hung did not come up
            warnsOfARetry             |  0 | no violation
            alwaysThrows              |  2 | startup of app threw
            servesDespiteAMissingPeer |  0 | no violation
            isReadyDespiteAnError     |  0 | no violation
            batchJob                  |  0 | not covered: whether app completed its work (it exited without an error
            printsItsUsage            |  0 | without an error, but no client or property checked the result
            startsTheSecondTime       |  0 | no violation
            """)
    void theApplicationMustComeUp(String scenario, int exit, String words) {
        expect("Starts#" + scenario, "--executions 5", exit, words);
    }

    @Test
    void errorRepliesEarnNoPassEvenIfTheyAreAllowed() {
        expect("Starts#servesOnlyErrors", "--executions 5 --skip-property no-server-error", ExitCode.INCONCLUSIVE,
                "never succeeded: all its replies were errors");
    }

    @Test
    void aLoneJobMayEndAtOnce() {
        expect("Starts#onlyComputes", "--executions 1", ExitCode.OK, "whether n1 completed its work");
    }

    @Test
    void aNodeThatServesRequestsIsNoBatchJob() {
        CliRun run = CliRun.fuzzCase("Starts#servesAfterASilentExit", out, "--executions 5");

        assertEquals(ExitCode.OK, run.exit(), run::toString);
        assertFalse(run.out().contains("completed its work"), run::toString);
    }

    @Test
    void aBlockedCallDoesNotHideTheReasonForAnExit() {
        expect("Starts#exitsAfterAProbe", "--executions 1", ExitCode.USAGE, "the key is missing");
    }

    @Test
    void aBlockedCallExplainsAServerThatKeepsExitingButNoJob() {
        expect("Starts#givesUpSilentlyAfterABlockedCall", "--executions 1", ExitCode.USAGE, "loaded native code");
        expect("Starts#probesItsMachineInEachJob", "--executions 1", ExitCode.OK, "no violation");
    }

    @Test
    void aBlockedCallIsNotBlamedForAnUnrelatedError() {
        CliRun run = CliRun.fuzzCase("Starts#probesItsMachineAndLacksASetting", out, "--executions 1");

        assertEquals(ExitCode.USAGE, run.exit(), run::toString);
        assertTrue(run.err().contains("No configuration setting found for key 'port'"), run::toString);
        assertFalse(run.err().contains("tput"), run::toString);
    }

    @Test
    void aFailedStartShowsItsLastOutputAndSavesItsLog() throws IOException {
        CliRun run = CliRun.fuzzCase("Starts#printsItsUsageAfterAProbe", out, "--executions 2");

        assertEquals(ExitCode.USAGE, run.exit(), run::toString);
        assertTrue(run.err().contains("banner 10 | usage: app FILE"), run::toString);
        assertFalse(run.err().contains("stty"), run::toString);
        assertTrue(savedLog().contains("banner 1\n"), run::toString);
    }

    private String savedLog() throws IOException {
        try (Stream<Path> files = Files.walk(out)) {
            return Files.readString(files.filter(file -> file.endsWith("start-app.log")).findFirst().orElseThrow());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            printsABlockedCall           | 13 | app started the program git          | fatal: Cannot run program
            printsAnErrorAndNeverListens |  2 | last output: the key is missing;     | the key is missing
            failsBesideATalkativePeer    |  2 | last output: the key is missing;     | the key is missing
            alwaysThrows                 |  2 | startup of app threw                 | at dev.heddle.cases.Starts
            lingers                      | 14 | app did not come up                  | cannot bind
            startsOnlyOnce               |  2 | app came up in an earlier execution  | already registered
            """)
    void eachKindOfFailedStartHasItsLog(String scenario, int exit, String words, String logged) throws IOException {
        expect("Starts#" + scenario, "--executions 5", exit, words);

        assertTrue(savedLog().contains(logged));
    }

    @Test
    void aLaterFailedStartDoesNotEndTheSearchIfItIsWaived() {
        expect("Starts#startsOnlyOnce", "--executions 5 --waive started", ExitCode.OK, "5 executions");
    }

    @Test
    void aFailedRestartIsAViolation() {
        expect("Starts#throwsAtARestartAfterAProbe", "--executions 10", ExitCode.VIOLATION, "already running");
    }

    @Test
    void theLastLineOfALibraryExplainsAFailedExit() {
        CliRun run = CliRun.fuzzCase("Starts#findsItsOwnPidFile", out, "--no-minimize --executions 10 --json");

        assertTrue(run.explanation().stream().anyMatch(line -> line.contains("is already running")), run::toString);
    }

    @Test
    void aLibrarysExceptionIsShownAtTheLineOfTheApplication() {
        CliRun run = CliRun.fuzzCase("Starts#lacksASetting", out, "--no-minimize --executions 5");

        assertTrue(run.out().matches("(?s).*throws ConfigException.Missing +Starts.java:\\d+.*"), run::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            failsInAScalaFuture        | 14 | no key in a future that was never read
            handlesAFailedScalaFuture  |  0 | no violation
            recoversAFailedScalaFuture |  0 | no violation
            awaitsAFailedScalaFuture   |  0 | no violation
            """)
    void aLostExceptionIsNoticedWithScala213And212(String scenario, int exit, String words) {
        expect("Starts#" + scenario, "--executions 5", exit, words);
        expect("Starts#" + scenario, "--executions 5 --classpath ../bundles/akka/target/oldest/*", exit, words);
    }

    @Test
    void aClusterMustForm() {
        expect("Starts#neverJoins", "--executions 1 --classpath " + SilentMistakesTest.CLUSTER, ExitCode.INCONCLUSIVE,
                "it did not join its cluster");
    }

    @ParameterizedTest
    @CsvSource({"throwsAfterAFault, the clock went back", "exitsInSomeExecutions, app called System.exit(1)",
        "exitsAfterServing, app called System.exit(1)"})
    void aFailureOfAnApplicationThatCanStartIsAViolation(String scenario, String words) {
        expect("Starts#" + scenario, "--executions 100", ExitCode.VIOLATION, words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            anyClass              | 10 | negative violated
            readBack              | 10 | acknowledged-commands-survive violated
            changedLater          |  0 | no violation
            changedWithoutCopy    |  2 | which the application later modified and cannot be copied
            wrongClass            | 14 | polite never observed a reply of type Tills.Refusal
            guardedWrongClass     | 14 | polite never observed an actor of type Tills.Refusal
            guardedInTheEnd       | 14 | polite never observed an actor of type Tills.Refusal
            absence               |  0 | no violation
            absenceWithoutAnswers | 14 | no-refusal never observed a reply
            unhandled             | 14 | never succeeded: it was not handled
            blocked               | 14 | never succeeded: it was not handled
            withoutAnswers        |  0 | no violation
            seldomUp              | 14 | rare-rests was checked in only
            rareReplies           |  0 | refunds was checked in only
            hangsAfterTheDamage   | 14 | was in a handler most of the time
            livelock              | 14 | rests is undecided in
            needsACrash           | 14 | state-survives-restart was never checked
            rareSituation         |  0 | the 'sometimes' condition busy never held
            ownKeys               |  0 | no violation
            """)
    void propertiesSeeTheRealAnswersAndMustBeDecided(String scenario, int exit, String words) {
        expect("Tills#" + scenario, "--executions 20", exit, words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            doesNothing           | 14 | no session of the client shopper reached a server
            hidesARefusal         | 14 | no session of the client shopper reached a server
            hidesADeadServer      | 10 | no server has accepted a connection
            getsErrorsWithTheJdk  | 10 | a session of shopper did not succeed after faults stopped
            ignoresAnError        | 10 | its result is HttpReply[status=500
            oneOfTwoHangs         | 14 | no session of the client payer reached a server and ran to completion
            mostSessionsHang      | 14 | most sessions of shopper did not finish
            assertsInAFuture      | 10 | a future of shopper that was never read threw AssertionFailedError
            closesItsPortEarly    | 10 | threw ConnectException
            expectsARedirect      |  0 | no violation
            thinksForLong         |  0 | no violation
            waitsForTheSecondPort |  0 | no violation
            isReadyBeforeItsPort  |  0 | no violation
            hasAModelOfStrings    |  0 | no violation
            """)
    void clientsThatAreCodeMustReachTheApplicationAndEnd(String scenario, int exit, String words) {
        expect("Shoppers#" + scenario, "--executions 10", exit, words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            refused           | --executions 3                | 14 | the request 'POST /private/*' never succeeded
            refused           | --executions 3 --waive served |  0 | waived: served:POST /private/*
            refused           | --executions 3 --waive serve  |  2 | cannot waive the unknown obligation 'serve'
            refused           | --executions 4 --shard 1/2    | 14 | inconclusive: 2 executions
            refused           | --executions 4 --shard 2/2    |  0 | left to the other shards
            declared          | --executions 1                |  0 | GET /health, POST /private/* succeeded
            waived            | --executions 1                |  0 | waived: served:POST /private/*
            refusedInSession  | --executions 3                | 14 | the request 'POST /private' never succeeded
            refusedWithTheJdk | --executions 3                | 14 | 'GET /private' never succeeded: it got HTTP 401
            rareCall          | --executions 1 --trials 99    | 10 | available violated
            refusedTwice      | --executions 3                | 14 | .expectsStatus("POST /private", 401)
            refusedInACall    | --executions 3                | 14 | 'GET /private' never succeeded: it got HTTP 401
            refusedByAnActor  | --executions 3                | 14 | the request 'pay' never succeeded: it got
            refusedSometimes  | --executions 9                |  0 | pay succeeded
            expectedInSession | --executions 1                |  0 | POST /private succeeded
            manyKinds         | --executions 1 --trials 0     |  0 | and 8 more succeeded
            idleFault         | --executions 3                | 14 | no fault took effect (enabled: service)
            idleFault         | --executions 3 --faults none  |  0 | no faults
            skewed            | --executions 1                |  0 | skew up to 0.5s
            rareCall          | --time 1ms                    | 14 | the time ran out before the
            """)
    void aPassNeedsEvidenceForEachRequestAndForFaults(String scenario, String options, int exit, String words) {
        expect("Routes#" + scenario, options, exit, words);
    }

    @Test
    void aRareRequestIsSurveyedEvenIfAnExecutionHasFewCommands() {
        expect("Routes#rareCall", "--executions 1 --commands 2 --debug", ExitCode.VIOLATION, "search profile: sweep");
    }

    @Test
    void anAssertionThatMayBeLostIsAQuestion() {
        expect("Shoppers#waitsForAFailedFuture", "--executions 3", ExitCode.INCONCLUSIVE,
                "a future of shopper that may not have been read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"waitsForAFailedScalaFuture", "failsAScalaPromise"})
    void anAssertionThatMayBeLostIsAQuestionWithScala213And212(String scenario) {
        for (String library : List.of("", " --classpath ../bundles/akka/target/oldest/*")) {
            expect("Shoppers#" + scenario, "--executions 1" + library, ExitCode.INCONCLUSIVE, "may not have been read");
        }
    }

    @Test
    void awaitingAScalaFutureReadsIt() {
        for (String library : List.of("", " --classpath ../bundles/akka/target/oldest/*")) {
            expect("Shoppers#awaitsAFailedScalaFuture", "--executions 3" + library, ExitCode.OK, "no violation");
        }
    }

    @Test
    void readingOneFutureDoesNotExcuseAnother() {
        expect("Shoppers#readsAnotherFailedFuture", "--executions 3", ExitCode.VIOLATION,
                "a future of shopper that was never read");
    }

    @Test
    void aCommandWhoseHandlerThrowsIsNotHandled() {
        expect("Tills#alwaysThrows", "--executions 5 --skip-property no-uncaught-exception", ExitCode.INCONCLUSIVE,
                "never succeeded: it was not handled");
    }

    @Test
    void aShardIsJudgedToo() {
        expect("Starts#givesUpSilently", "--executions 4 --shard 1/2", ExitCode.INCONCLUSIVE, "did not come up");
        expect("Starts#givesUpSilently", "--executions 1 --shard 2/2", ExitCode.OK, "0 executions");
    }

    @Test
    void propertiesOfActorsThatGetNoMessageAreNoPass() {
        expect("Tills#rareSituation", "--executions 5 --commands 0", ExitCode.INCONCLUSIVE,
                "no actor received a message");
    }

    @Test
    void aReplayMustComeUpToo() throws IOException {
        Path schedule = Files.writeString(out.resolve("idle.schedule"), """
                heddle-schedule 2
                target: dev.heddle.cases.Starts#givesUpSilently
                nodes: 1
                network: fifo
                seed: 1
                timing: simulated

                at 20s end
                """);
        CliRun run = CliRun.withTestClasses("replay", schedule.toString());

        assertEquals(ExitCode.INCONCLUSIVE, run.exit(), run::toString);
        assertTrue(run.out().contains("app did not come up"), run::toString);
    }

    @ParameterizedTest
    @CsvSource({"refused, /private/7, 0", "refused, /private/old/7, 14", "staleIsWaived, /private/old/7, 0"})
    void aScheduleIsStaleIfItsRouteHasMoved(String scenario, String path, int exit) throws IOException {
        Path schedule = Files.writeString(out.resolve("moved.schedule"), """
                heddle-schedule 2
                target: dev.heddle.cases.Routes#%s
                nodes: 1
                network: fifo
                seed: 1
                timing: simulated

                at 1s command c1 -> n1 POST %s
                at 5s end
                """.formatted(scenario, path));

        for (String command : List.of("replay --as-test", "replay", "report", "export")) {
            CliRun run = CliRun.withTestClasses(
                    Stream.concat(Stream.of(command.split(" ")), Stream.of(schedule.toString()))
                            .toArray(String[]::new));
            assertEquals(exit, run.exit(), () -> command + ": " + run);
        }
    }

    @Test
    void aScheduleMayEndWithinASession() throws IOException {
        Path schedule = Files.writeString(out.resolve("short.schedule"), """
                heddle-schedule 2
                target: dev.heddle.cases.Shoppers#thinksForLong
                nodes: 2
                network: fifo
                seed: 1
                timing: simulated

                at 1s command c1 -> shopper session-seed 1 steps 1
                at 5s end
                """);
        CliRun run = CliRun.withTestClasses("replay", schedule.toString());
        assertEquals(ExitCode.OK, run.exit(), run::toString);
    }

    @Test
    void aClusterGetsTimeToFormAfterAPartition() throws IOException {
        Path schedule = Files.writeString(out.resolve("cut.schedule"), """
                heddle-schedule 2
                target: dev.heddle.cases.Starts#cluster
                nodes: 3
                network: fifo
                seed: 1
                timing: simulated

                at 0s partition n1 | n2 n3
                at 40s recovery-phase 1ms
                """);
        CliRun run = CliRun.withTestClasses("replay", schedule.toString(), "--classpath", SilentMistakesTest.CLUSTER);

        assertEquals(ExitCode.OK, run.exit(), run::toString);
    }

    @Test
    void minimizingKeepsTheReceiverOfACommand() throws IOException {
        CliRun run = CliRun.fuzzCase("Tills#highKey", out, "--executions 20 --json");
        Path minimized = Path.of((String) ((Map<?, ?>) run.json().get("minimized")).get("schedule"));

        assertEquals(List.of("high"), Files.readAllLines(minimized).stream().filter(line -> line.contains(" command "))
                .map(line -> line.replaceAll(".* -> (\\w+) .*", "$1")).toList());
    }
}
