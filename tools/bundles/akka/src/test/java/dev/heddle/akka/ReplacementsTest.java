package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.run.trace.ExecutionRecorder;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleException;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Harm;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.log.LogLine;
import dev.heddle.loading.TargetClassPath;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A replaced part fails as the real one does, is recorded if it was used, and can be turned off. */
class ReplacementsTest {
    private static final String JARS =
            "(akka-|scala-|config-|reactive-streams|ssl-config|agrona|asn-one|lmdbjava|parboiled).*";
    private static final TargetClassPath MODULES =
            TargetClassPath.open(Rig.classPath(JARS), ReplacementsTest.class.getClassLoader());
    private static TargetClassPath withKubernetesLease;

    /**
     * The result of an execution.
     *
     * @param printed the lines that the application printed
     * @param used the ids of the replacements that were used
     * @param excusesLostWork true if a fault counts as having stopped an actor on n1
     * @param hasUncaught true if an exception counts as uncaught
     */
    private record Observed(String printed, List<String> used, boolean excusesLostWork, boolean hasUncaught) {}

    @BeforeAll
    static void open() throws IOException {
        withKubernetesLease = Rig.withJarsIn("lease", JARS);
    }

    @AfterAll
    static void close() {
        MODULES.close();
        withKubernetesLease.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200s end                                | n1 acquires at 1
            10s fail-call n1 #1; 60s end            | n1 acquires at 1; n1 loses at 13; n1 acquires at 16
            10s slow-service n1 30s; 60s end        | n1 acquires at 1; n1 loses at 18; n1 acquires at 21
            20s crash n1; 200s end                  | n1 acquires at 1; n2 acquires at 112
            20s pause n1 60s; 200s end              | n1 acquires at 1
            20s pause n1 150s; 200s end             | n1 acquires at 1; n2 acquires at 112; n1 loses at 170
            1s slow-service n1 30s; 10s end         | n2 acquires at 2; n1 gets LeaseTimeoutException at 6
            10s fail-call n1 #1; 14s crash n1; 200s end | n1 acquires at 1; n1 loses at 13; n2 acquires at 102
            """)
    void aLeaseIsLostIfItsRenewalFailsAndOthersWaitUntilItExpires(String events, String printed) throws Exception {
        assertEquals(printed, run("lease", "", events).printed());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10s fail-call n1 #1; 60s end                 | n1 acquires at 1
            10s slow-service n1 30s; 60s end             | n1 acquires at 1
            10s slow-peer lease by 20s for 25s; 60s end  | n1 acquires at 1
            10s slow-peer lease by 40s for 40s; 44s end  | n1 acquires at 1; n1 loses at 42
            """)
    void aFailedRenewalIsRepeatedThreeTimes(String events, String printed) throws Exception {
        assertEquals(printed, run("retried lease", "", events).printed().replaceAll("; n2 gets \\w+ at \\d+", ""));
    }

    /** The real actor allows two seconds for a request, and regains its own lease without a renewal. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200s end                         | n1 acquires at 1
            10s fail-call n1 #1; 17s end     | n1 acquires at 1; n1 loses at 13; n1 acquires at 16
            10s slow-service n1 30s; 17s end | n1 acquires at 1; n1 loses at 15; n1 acquires at 16
            20s crash n1; 200s end           | n1 acquires at 1; n2 acquires at 112
            20s pause n1 60s; 200s end       | n1 acquires at 1
            20s pause n1 150s; 200s end      | n1 acquires at 1; n2 acquires at 112; n1 loses at 170
            1s slow-service n1 30s; 5s end   | n2 acquires at 2; n1 gets LeaseTimeoutException at 3
            """)
    void theKubernetesLeaseRunsOnTheSimulatedServer(String events, String printed) throws Exception {
        Observed observed = run("real lease", "", events);
        assertEquals(printed, observed.printed());
        assertTrue(observed.used().contains("lease"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"lease twice", "real lease twice"})
    void aLeaseThatIsBeingAcquiredFailsOtherRequests(String caseName) throws Exception {
        assertEquals(Set.of("true at 0", "LeaseException at 0", "LeaseTimeoutException at 5"),
                Set.of(run(caseName, "", "10s end").printed().split("; ")));
    }

    @Test
    void anotherLeaseThanThatOfKubernetesLastsForItsWholeTimeout() throws Exception {
        assertEquals("n1 acquires at 1; n2 acquires at 137",
                run("other lease", "", "20s crash n1; 200s end").printed());
    }

    @Test
    void aLostLeaseExcusesRequestsOnlyIfAkkaStopsItsOwner() throws Exception {
        assertTrue(run("leased singleton", "", "10s fail-call n1 #1; 20s end").excusesLostWork());
        assertFalse(run("leased singleton", "", "10s slow-service n1 4s; 20s end").excusesLostWork());
        assertFalse(run("lease", "", "10s fail-call n1 #1; 20s end").excusesLostWork());
        assertTrue(run("real leased singleton", "", "10s fail-call n1 #1; 20s end").excusesLostWork());
        assertFalse(run("real lease", "", "10s fail-call n1 #1; 20s end").excusesLostWork());
    }

    @Test
    void slowCallsTimeOutAndOpenTheCircuitBreaker() throws Exception {
        assertEquals("a stores 1 at 0; a gets TimeoutException at 12; b gets TimeoutException at 12;"
                + " c gets CircuitBreakerOpenException at 20; a stores 3 at 50",
                run("journal", "", "1s slow-peer journal by 30s for 30s; 60s end").printed());
    }

    @Test
    void aWriteWithinTheCallTimeoutSucceeds() throws Exception {
        String printed = run("journal", "", "1s slow-service n1 9s; 15s end").printed();
        assertTrue(printed.endsWith("a stores 2 at 11"), printed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1s fail-call n1 #1                 | a gets InjectedException at 2
            1s fail-call n1 #2                 | a has 1 at 2
            1s slow-service n1 5s              | a has 1 at 7
            1s slow-peer journal by 4s for 10s | a has 1 at 6
            1s slow-service n1 15s             | a gets TimeoutException at 12
            """)
    void aRecoveryCanFailOrBeSlow(String fault, String printed) throws Exception {
        assertEquals("a stores 1 at 0; " + printed + "; a has 1 at 22",
                run("recovery", "", fault + "; 30s end").printed());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            11s                      | a has 2 at 14; a stores 3 at 20; a has 3 at 40
            15s                      | a has 1 at 14; a gets IllegalStateException at 20; a has 2 at 40
            25s                      | a has 1 at 14; a stores 2 at 20; a has 2 at 40
            15s; 15s fail-call n1 #1 | a has 1 at 14; a stores 2 at 20; a has 2 at 40
            """)
    void aWriteThatHasTimedOutCommitsWhenItArrives(String delay, String printed) throws Exception {
        Observed observed = run("late write", "", "1s slow-service n1 " + delay + "; 50s end");
        assertEquals("a stores 1 at 0; a gets TimeoutException at 12; " + printed, observed.printed());
        assertFalse(observed.hasUncaught());
    }

    @Test
    void aSlowSnapshotTimesOut() throws Exception {
        assertEquals("a gets TimeoutException at 22", run("snapshot", "", "1s slow-service n1 30s; 40s end").printed());
    }

    @Test
    void aNodeJoinsByItselfOnlyIfHeddleCreatesItsSystem() throws Exception {
        assertEquals("", run("own system", "", "20s end").printed());
        assertEquals("up", run("created system", "", "20s end").printed());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            scheduler      | timer          | LightArrayRevolverScheduler at 2
            journal        | journal        | a stores 1 at 0
            snapshot-store | snapshot       | ''
            bootstrap      | created system | ''
            remoting       | created system | up
            durable-data   | durable data   | own store
            """)
    void aReplacementIsRecordedUnlessItIsTurnedOff(String id, String caseName, String printed) throws Exception {
        assertTrue(run(caseName, "", "5s end").used().contains(id));
        Observed real = run(caseName, id, "5s end");
        assertTrue(real.printed().startsWith(printed) && real.printed().isEmpty() == printed.isEmpty(), real::toString);
        assertFalse(real.used().contains(id), real::toString);
    }

    @Test
    void aSharedSystemNeedsItsReplacements() {
        String message = assertThrows(HookError.class, () -> run("shared", "journal", "1s end")).getMessage();
        assertTrue(message.endsWith("remove --real journal, or use Scenario.processes"), message);
    }

    /** @param events the lines of a schedule without their first word, separated by semicolons */
    private static Observed run(String caseName, String real, String events) throws ScheduleException {
        TargetClassPath classPath = caseName.startsWith("real lease") ? withKubernetesLease : MODULES;
        Target target = Rig.target(classPath, "Replaced", 2, NetworkKind.FIFO, Map.of("case", caseName));
        String header = "heddle-schedule 2\ntarget: test\nnodes: " + target.nodes().size()
                + "\nnetwork: fifo\nseed: 1\ntiming: simulated\n" + (real.isEmpty() ? "" : "real: " + real + "\n");
        Schedule schedule =
                ScheduleFormat.parse(header + ("; " + events).replace("; ", "\nat ") + "\n", "test", Faults.VOCABULARY);
        try (Replayer replayer = new Replayer(target, List.of(), schedule.header())) {
            ExecutionRecorder recorder = new ExecutionRecorder();
            replayer.strict(schedule, recorder);
            String printed = recorder.record().steps().stream().flatMap(step -> step.output().log().stream())
                    .filter(line -> line.level().equals("OUT")).map(LogLine::text).collect(Collectors.joining("; "));
            World world = replayer.coordinator().world();
            List<String> used = world.port().takeRemarks().stream()
                    .filter(remark -> remark.topic() == Remark.Topic.REPLACED).map(Remark::subject).toList();
            boolean stopped = world.port().marks().latest(world.node("n1"), Harm.ACTOR_FAILURE).exists();
            boolean hasUncaught = recorder.record().steps().stream().anyMatch(step -> step.output().uncaught() != null);
            return new Observed(printed, used, stopped, hasUncaught);
        }
    }
}
