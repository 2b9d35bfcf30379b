package dev.heddle.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.run.trace.NodeChange;
import dev.heddle.harness.run.trace.NodeState;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.Handover;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Arrivals, internal steps and preemptions in the diagram and its export. */
class MailboxDiagramTest {
    private static final NodeState UP = new NodeState(true, true, Map.of(), NodeState.DiskUse.NONE);
    private static final String GO = "deliver c1 -> n1 go #1";
    private static final String LOG = "deliver n1 -> n1/logger Log #1";
    private static final String WORK = "run n1 work#1";
    private static final String RESUME = "run n1 resume at Shop.java:7#1";

    private final SpaceTime diagram = new SpaceTime(
            new Schedule(Header.of("shop", 1, 1), List.of()),
            new ExecutionRecord(
                    List.of("n1"),
                    List.of(step("command c1 -> n1 go", GO), step("arrive c1 -> n1 go #1"), step(GO, LOG, WORK, RESUME),
                            step(LOG), step(WORK), step(RESUME)),
                    List.of(message(GO, 1, 3), message(LOG, 3, 4), message(WORK, 3, 5), message(RESUME, 3, 6))),
            new Outcome.Passed());

    private static Handover handover(String line) {
        return (Handover) Faults.VOCABULARY.parse(line);
    }

    private static StepRecord step(String line, String... sent) {
        StepRecord.Output output = new StepRecord.Output(Stream.of(sent).map(MailboxDiagramTest::handover).toList(),
                List.of(), List.of(), null, line.equals(GO));
        boolean command = line.startsWith("command");
        return new StepRecord(Faults.VOCABULARY.parse(line), 0, command,
                command ? null : new NodeChange("n1", UP, UP), output, List.of());
    }

    private static ExecutionRecord.Message message(String line, int sent, int ended) {
        return new ExecutionRecord.Message(handover(line), sent, ended, line.equals(LOG));
    }

    @Test
    void arrivalsAndInternalStepsHaveNoWords() {
        assertEquals(
                List.of(2, 4), diagram.steps().stream().filter(diagram::isQuiet).map(DiagramStep::number).toList());
        assertEquals(SpaceTime.Fate.DELIVERED, diagram.fate(0));
    }

    @Test
    void theOtherStepsHaveWords() {
        assertEquals(List.of("c1 asks n1 to go", "n1 runs work #1", "n1 resumes at Shop.java:7"),
                Stream.of(0, 4, 5).map(diagram.steps()::get).map(diagram::words).toList());
    }

    @Test
    void theJsonMarksPreemptionsAndInternalMessages() {
        String json = JsonEvents.object(diagram).toString();
        assertTrue(json.contains("\"suspended\":true,\"preemptedAt\":\"Shop.java:7\""), json);
        assertTrue(json.contains("\"message\":2,\"meanwhile\":true"), json);
        assertTrue(json.contains("\"ended\":4,\"fate\":\"delivered\",\"internal\":true"), json);
    }
}
