package dev.heddle.brokers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.explanationfiles.SavedSchedules;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleException;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.runner.ResolvedTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real brokers under saved schedules. A search for these violations would take minutes. */
@Tag("long")
class KafkaTest {
    @AutoClose
    private static final SavedSchedules SCHEDULES = new SavedSchedules(KafkaTest.class);

    /** Replays a saved schedule in a scenario. A pass counts only if all of Kafka's properties had records to check. */
    private static Outcome replay(String name, String scenario, boolean withBug) throws IOException, ScheduleException {
        String text = Files.readString(Path.of("schedules", name + ".schedule")).replaceFirst("#\\w+", "#" + scenario);
        Schedule schedule =
                ScheduleFormat.parse(withBug ? text : text.replaceFirst("bugs: .*\n", ""), name, Faults.VOCABULARY);
        try (ResolvedTarget target = SCHEDULES.open(schedule.header());
                Replayer replayer = new Replayer(target.target(), target.target().invariants(), schedule.header())) {
            Outcome outcome = replayer.strict(schedule, StepListener.NONE).outcome();
            List<String> checked = Remark.Topic.CHECKED.textsIn(replayer.coordinator().world().port().takeRemarks());
            List<String> unchecked = target.invariants().stream().filter(id -> !checked.contains(id)).toList();
            assertTrue(withBug || unchecked.stream().allMatch(id -> id.startsWith("no-")), unchecked::toString);
            return outcome;
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"commits-first, billing, orders-all-processed", "repeats, billing, orders-processed-once",
        "reverses, billing, orders-key-order", "acks-1, replication, orders-records-survive"})
    void aMistakeViolatesItsPropertyAndItsFixDoesNot(String bug, String scenario, String property) throws Exception {
        var violated = assertInstanceOf(Outcome.Violated.class, replay(bug, scenario, true));
        assertEquals(property, violated.violation().invariant());
        assertEquals(new Outcome.Passed(), replay(bug, scenario, false));
    }

    @Test
    void theRecordsOfATransactionThatACrashAbortsDoNotCount() throws Exception {
        assertEquals(new Outcome.Passed(), replay("repeats", "transactions", false));
    }

    @Test
    void clientsAndBrokersUseTheirNativeCompressors() {
        Heddle.settings().seed(1).executions(2).fuzz(KafkaScenarios::compression);
    }

    @Test
    void aRecordKeepsItsBytesAndHeadersThroughTls() {
        Heddle.settings().seed(1).executions(2).fuzz(KafkaScenarios::encrypted);
    }

    @Test
    @Tag("slow")
    void aExplanationSpeaksOfRecordsAndRebalances() throws Exception {
        SCHEDULES.tells("repeats", "fetches \"o1\"", "in a rebalance");
    }
}
