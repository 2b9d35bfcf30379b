package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.run.trace.ExecutionRecorder;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleException;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.world.log.LogLine;
import dev.heddle.loading.TargetClassPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole applications run with their own files, settings and sockets. Each row is a schedule, and what it prints. */
class ApplicationsTest {

    private static final String ALL =
            "(akka-|scala-|config-|reactive-streams|ssl-config|agrona|asn-one|lmdbjava|parboiled).*";

    private static final TargetClassPath ACTORS_ONLY = open("(akka-actor_|scala-|config-).*");
    private static final TargetClassPath MODULES = open(ALL);

    private static TargetClassPath open(String jars) {
        return TargetClassPath.open(Rig.classPath(jars), ApplicationsTest.class.getClassLoader());
    }

    @AfterAll
    static void close() {
        ACTORS_ONLY.close();
        MODULES.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            settings | | a 1 east n1; b 2 none n2
            sockets | | end; got 1 in second 5; got 2 in second 7; got 3 in second 9
            sockets | 6s cut n2 -> n1; 8s heal all | end; got 1 in second 5; got 2 in second 8; got 3 in second 9
            sockets | 6s cut n2 -> n1; 20s heal all | Connection reset; got 1 in second 5
            sockets | 6s crash n2 | Connection reset; got 1 in second 5
            paths | 2s command c1 -> n1 /user/second go | second got it
            fake | | 1; 2
            fake | 1s fail-call n1 #1 | 2; lost
            directories | | deleted false; moved true
            unread | | available true; write failed
            https | | ConnectException
            outlives | | started; started
            jdkClient | | 1.08
            hook | 2s shutdown n1 | hook; started; started; started
            hook | 2s crash n1; 3s recover n1 | started; started; started
            hook | 0s shutdown n1 | started; started
            date | | 2031-05-04
            program | | blocked: n1 started the program hostname; unsupported: n1 started the program hostname
            thread | | daemon false
            unreachable | | ConnectException
            database | | ConnectException; blocked: n1 connected to localhost:5432
            host | | UnknownHostException; blocked: n1 looked up the host db.example.com
            """)
    void applicationWithoutModules(String caseName, String events, String expected) throws ScheduleException {
        assertEquals(expected, run(ACTORS_ONLY, "Applications", Map.of("case", caseName), events));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            late | | got 2 in second 5
            late | 4s cut n2 -> n1; 8s heal all | got 2 in second 8
            late | 4s cut n2 -> n1; 18s heal all | ''
            late | 4s cut n2 -> n1; 6s reset n2 -> n1; 8s heal all | ''
            large | | threw akka.remote.OversizedPayloadException
            almost a frame | | threw akka.remote.OversizedPayloadException
            nowhere | | blocked: n2 sent a message to akka://app@127.0.0.1:7009
            http | 3s command c1 -> n1 GET / [User: ann] | HttpReply[status=200, body="hello ann"]
            service | | /eur 5
            service | 1s fail-call n1 #2 | failed
            webSocket | | echo
            job | | threw java.lang.IllegalStateException
            """)
    @Tag("long")
    void applicationWithModules(String caseName, String events, String expected) throws ScheduleException {
        assertEquals(expected, run(MODULES, "Networked", Map.of("case", caseName), events));
    }

    @Test
    @Tag("long")
    void arteryAlsoDeliversAfterAShortPartition() throws ScheduleException {
        assertEquals("got 2 in second 8",
                run(MODULES, "Networked", Map.of("case", "late", "remoting", "real"), "4s cut n2 -> n1; 8s heal all"));
    }

    @ParameterizedTest
    @CsvSource({"writing, reference", "writing, selection", "reading, reference", "reading, selection"})
    @Tag("long")
    void aSlowSerializerHoldsUpOnlyTheMessagesBehindIt(String slow, String via) throws ScheduleException {
        assertEquals("n2 1@13 2@13 3@13; n3 1@10 2@10 3@10",
                run(MODULES, "SlowSerializers", Map.of("slow", slow, "via", via), null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            selection reference | ''                                                                        | 2 1
            reference selection | ''                                                                        | 2 1
            selection selection | ''                                                                        | 1 2
            reference reference | ''                                                                        | 1 2
            selection reference | advanced.inbound-lanes = 1                                                | 1 2
            selection reference | advanced { inbound-lanes = 1, outbound-lanes = 2 }                        | 2 1
            selection reference | advanced.inbound-lanes = 1, large-message-destinations = [/user/receiver] | 2 1
            selection reference | advanced.inbound-lanes = 1, large-message-destinations = [/user/other]    | 1 2
            """)
    @Tag("long")
    void aMessageOvertakesOnlyInAnotherLane(String via, String artery, String order) throws ScheduleException {
        assertEquals(order, run(MODULES, "Lanes", Map.of("via", via, "artery", artery), null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                                  | JvmExitReason; restarted
            jvm-shutdown-hooks = off                            | restarted
            coordinated-shutdown.run-by-jvm-shutdown-hook = off | restarted
            """)
    void onlyAShutdownHookRunsTheCoordinatedShutdown(String settings, String expected) throws ScheduleException {
        assertEquals(expected, run(ACTORS_ONLY, "Endings", Map.of("cause", "exit", "settings", settings), null));
        assertEquals(expected, run(ACTORS_ONLY, "Endings", Map.of("settings", settings), "2.1s shutdown n1"));
    }

    @Test
    void aProcessExitsEvenIfItsShutdownLeavesTheActorSystemRunning() throws ScheduleException {
        String settings = "coordinated-shutdown { terminate-actor-system = off, run-by-actor-system-terminate = off }";
        assertEquals("JvmExitReason; restarted",
                run(ACTORS_ONLY, "Endings", Map.of("cause", "exit", "settings", settings), null));
    }

    /** An actor in a fork-join pool cannot stop after a fatal error, so only an exit ends its process. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            actor,  on,  JvmExitReason; restarted,              NoSuchFieldError
            actor,  off, ActorSystemTerminateReason,            NoSuchFieldError
            memory, off, ActorSystemTerminateReason,            OutOfMemoryError
            task,   off, ActorSystemTerminateReason; restarted, NoSuchFieldError
            pinned, on,  JvmExitReason; restarted,              NoSuchFieldError
            pinned, off, ActorSystemTerminateReason; restarted, NoSuchFieldError
            """)
    void aFatalErrorShutsTheActorSystemDown(String cause, String exits, String printed, String error)
            throws ScheduleException {
        assertEquals(printed + "; threw java.lang." + error, run(ACTORS_ONLY, "Endings",
                Map.of("cause", cause, "settings", "jvm-exit-on-fatal-error = " + exits), null));
    }

    @Test
    void filesSurviveACrashAndLeaveTheProjectAlone() throws ScheduleException {
        assertEquals("first start; first start; found pid of n2; listed false, deleted false; "
                + "listed true, deleted true; listed true, deleted true",
                run(ACTORS_ONLY, "Applications", Map.of("case", "files"), "2s crash n2; 3s recover n2"));
        assertTrue(Files.exists(Path.of("pom.xml")));
        assertFalse(Files.exists(Path.of("target", "application.pid")));
    }

    @Test
    void queriesReadTheSimulatedJournal() throws ScheduleException {
        assertEquals("id [a2]; ids [Cart|a, Cart|b]; own [Cart|a, Cart|b]; slices [b1, a2]; tag [b1, a2]; unsupported:"
                + " n1 sent the simulated read journal an unsupported request: events by tag from a TimestampOffset",
                run(MODULES, "Networked", Map.of("case", "queries"), null));
    }

    /**
     * Replays events twice, and returns the sorted lines that were printed, with answers, exceptions and rejections.
     *
     * @param events the lines of a schedule without their first word, separated by semicolons; null for none
     */
    private static String run(TargetClassPath classPath, String scenario, Map<String, String> options, String events)
            throws ScheduleException {
        Target target = Rig.target(classPath, scenario, 2, NetworkKind.FIFO, options);
        String lines = ("; " + (events == null ? "" : events + "; ") + "40s end").replace("; ", "\nat ");
        Schedule schedule = ScheduleFormat.parse("heddle-schedule 2\ntarget: test\nnodes: " + target.nodes().size()
                + "\nnetwork: fifo\nseed: 1\ntiming: simulated\n" + lines + "\n", "test", Faults.VOCABULARY);
        try (Replayer replayer = new Replayer(target, List.of(), schedule.header())) {
            String first = observe(replayer, schedule);
            assertEquals(first, observe(replayer, schedule));
            return first;
        }
    }

    private static String observe(Replayer replayer, Schedule schedule) {
        List<String> seen = new ArrayList<>();
        ExecutionRecorder recorder = new ExecutionRecorder();
        if (replayer.strict(schedule, recorder).outcome() instanceof Outcome.Unsupported unsupported) {
            seen.add("unsupported: " + unsupported.uncontrolled().what().split(", | \\(at ")[0]);
        }
        replayer.coordinator().world().port().refusals()
                .forEach(refusal -> seen.add("blocked: " + refusal.what().split(", | \\(at ")[0]));
        for (StepRecord step : recorder.record().steps()) {
            step.output().log().stream().filter(line -> line.level().equals("OUT")).map(LogLine::text)
                    .forEach(seen::add);
            step.output().replies().forEach(response -> seen.add(response.text()));
            if (step.output().uncaught() != null) {
                seen.add("threw " + step.output().uncaught().exception().split(":")[0]);
            }
        }
        return seen.stream().sorted().collect(Collectors.joining("; "));
    }
}
