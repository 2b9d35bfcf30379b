package dev.heddle.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.explanationfiles.SavedSchedules;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.minimizer.engine.TraceFormatter;
import dev.heddle.runner.Replay;
import dev.heddle.runner.ResolvedTarget;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link BusyBank} under schedules that were written by hand. */
@Tag("long")
class ServerFaultsTest {
    @AutoClose
    private static final SavedSchedules SCHEDULES = new SavedSchedules(ServerFaultsTest.class);
    private static final Header HEADER = Header.of(BusyBank.class.getName(), 4, 1).withTiming(Timing.SIMULATED);

    private static Replay.Result replay(Header header, List<String> invariants, String events) {
        Schedule schedule = new Schedule(header, Stream.of(events.split("; ")).map(Faults.VOCABULARY::parse).toList());
        try (ResolvedTarget target = SCHEDULES.open(header)) {
            Replay.Result result = Replay.recording(schedule).run(target.target(), invariants);
            assertEquals(new Outcome.Passed(), result.outcome());
            return result;
        }
    }

    private static String trace(List<String> invariants, String events) {
        return TraceFormatter.text(HEADER, List.of(), replay(HEADER, invariants, events).record());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '~', quoteCharacter = '`', textBlock = """
            at 3s crash db; at 6s recover db                # error 08001
            at 3s shutdown db                               # error 57P01
            at 0.001s too-many-connections db 5s            # error 53300 FATAL: sorry, too many clients already
            at 3s partition n1 | n2 n3 db; at 14s heal all  # error 08006
            `at 3s fail-call n1 #1`                         # error 08006
            at 3s crash n1 with power loss                  # error 55P03
            """)
    void aFaultReachesTheClientsWhichThenGoOn(String fault, String error) {
        String trace = trace(List.of("money-stays", "no-uncaught-exception"), fault + "; at 20s end");
        assertTrue(trace.contains(error), trace);
        assertTrue(trace.lastIndexOf("result of commit") > trace.indexOf(error), trace);
    }

    @Test
    void aConnectionThatOutlivesItsServerDoesNotWakeIt() {
        // The client gives up after ten seconds, so both ends are closed while the reply is still on its way.
        String trace = trace(List.of(), "at 0s slow-service n1 40s on reply to n1 -> db login #1; at 15s crash db;"
                + " at 16s recover db; at 17s crash n1; at 25s end");
        assertTrue(trace.lastIndexOf("result of commit") > trace.indexOf("crash n1"), trace);
    }

    @Test
    void theRepliesAreTheSameWithAndWithoutAProperty() {
        String events = "at 20s crash db; at 21s recover db; at 60s end";
        String unobserved = trace(List.of(), events);
        assertTrue(unobserved.contains("error 40P01"), unobserved);
        assertEquals(unobserved, trace(List.of("money-stays"), events));
    }

    @Test
    void aReplayWithAnotherVersionSaysSo() {
        assertTrue(replay(HEADER.withServers(List.of("postgresql-9")), List.of(), "at 1s end").otherServers().get(0)
                .contains("recorded with postgresql-9"));
    }
}
