package dev.heddle.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.trace.ExecutionRecord.Message;
import dev.heddle.harness.run.trace.NodeChange.FieldChange;
import dev.heddle.harness.run.trace.StepRecord.ClientReply;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.report.SpaceTime.Fate;
import dev.heddle.report.SpaceTime.Lane;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SpaceTimeTest {
    private static final Courier TWO = Courier.of(2);

    private static SpaceTime fifo(String... lines) {
        return TWO.followed(NetworkKind.FIFO, lines);
    }

    private static SpaceTime udp(String... lines) {
        return TWO.followed(NetworkKind.UDP, lines);
    }

    private static DiagramStep last(SpaceTime execution) {
        return execution.steps().get(execution.steps().size() - 1);
    }

    private static int message(SpaceTime execution, String text) {
        return messages(execution, text).get(0);
    }

    private static List<Integer> messages(SpaceTime execution, String text) {
        return IntStream.range(0, execution.messages().size())
                .filter(i -> SpaceTime.envelope(execution.messages().get(i).delivery()).text().equals(text))
                .boxed()
                .toList();
    }

    private static Fate fate(SpaceTime execution, String text) {
        return execution.fate(message(execution, text));
    }

    private static List<FieldChange> changes(DiagramStep step) {
        return step.record().node().fields();
    }

    @Test
    void stepDependsOnItsNodesPreviousStepAndOnTheSend() {
        SpaceTime execution = fifo("boot n1", "boot n2", "command c1 -> n1 go", "deliver c1 -> n1 go #1",
                "deliver n1 -> n2 Parcel{go} #1");

        assertEquals(List.of(new Lane("c1", true), new Lane("n1", false), new Lane("n2", false)), execution.lanes());
        assertEquals(List.of("n1", "n2", "c1", "n1", "n2"), execution.steps().stream().map(DiagramStep::lane).toList());
        assertEquals(
                List.of(List.of(), List.of(), List.of(), List.of(1, 3), List.of(2, 4)),
                execution.steps().stream().map(DiagramStep::causes).toList());
        assertEquals(
                List.of("n1 starts", "n2 starts", "c1 asks n1 to go", "n1 gets go from c1",
                        "n2 gets Parcel{go} from n1"),
                execution.steps().stream().map(execution::words).toList());
        assertNull(execution.violation());
    }

    @Test
    void recordsSendsResponsesAndStateChanges() {
        SpaceTime execution = fifo("boot n1", "boot n2", "command c1 -> n1 go", "deliver c1 -> n1 go #1",
                "deliver n1 -> n2 Parcel{go} #1");

        assertEquals(List.of(new FieldChange("parcels", null, "0"), new FieldChange("last", null, "none")),
                changes(execution.steps().get(0)));
        assertEquals(
                List.of(new ClientReply("n1", "c1", "passed on")),
                execution.steps().get(3).record().output().replies());
        assertEquals(List.of(new FieldChange("parcels", "0", "1"), new FieldChange("last", "none", "Parcel{go}")),
                changes(last(execution)));
        int parcel = message(execution, "Parcel{go}");
        Handover delivery = (Handover) Faults.VOCABULARY.parse("deliver n1 -> n2 Parcel{go} #1");
        assertEquals(new Message(delivery, 4, 5, false), execution.messages().get(parcel));
        assertEquals(Fate.DELIVERED, execution.fate(parcel));
        assertEquals(parcel, last(execution).message());
        assertEquals(Fate.PENDING, fate(execution, "Alarm"));
        assertEquals(0, execution.messages().get(message(execution, "Alarm")).ended());
    }

    @Test
    void crashLosesMessagesAndTimersAndRecoveryShowsStateChanges() {
        SpaceTime execution = fifo("boot n1", "boot n2", "command c1 -> n1 go", "deliver c1 -> n1 go #1",
                "deliver n1 -> n2 Parcel{go} #1", "command c1 -> n1 more", "deliver c1 -> n1 more #1", "crash n2",
                "recover n2");

        int lost = message(execution, "Parcel{more}");
        assertEquals(Fate.LOST, execution.fate(lost));
        assertEquals(8, execution.messages().get(lost).ended());
        int alarm = messages(execution, "Alarm").get(1);
        assertEquals(Fate.CANCELLED, execution.fate(alarm));
        assertEquals(8, execution.messages().get(alarm).ended());
        assertFalse(execution.steps().get(7).record().node().after().up());
        assertEquals(List.of(), changes(execution.steps().get(7)));
        assertEquals(List.of(8), last(execution).causes());
        assertTrue(last(execution).record().node().after().up());
        assertEquals(List.of(new FieldChange("parcels", "1", "0"), new FieldChange("last", "Parcel{go}", "none")),
                changes(last(execution)));
    }

    @Test
    void cutBelongsToNoNodeAndLastsUntilHealed() {
        SpaceTime execution = fifo("boot n1", "boot n2", "partition n1 | n2", "fire n1 Alarm #1", "heal n2 -> n1",
                "heal all");

        DiagramStep partition = execution.steps().get(2);
        assertNull(partition.lane());
        assertEquals(List.of("n1 -> n2", "n2 -> n1"), partition.record().cuts());
        assertEquals(partition.record().cuts(), execution.steps().get(3).record().cuts());
        assertEquals(List.of("n1 -> n2"), execution.steps().get(4).record().cuts());
        assertEquals(List.of(), last(execution).record().cuts());
    }

    @Test
    void networkFaultsDetermineTheFateOfAMessage() {
        SpaceTime execution = udp("boot n1", "boot n2", "command c1 -> n1 a", "deliver c1 -> n1 a #1",
                "duplicate n1 -> n2 Parcel{a} #1", "drop n1 -> n2 Parcel{a} #1", "deliver n1 -> n2 Parcel{a} #2",
                "command c1 -> n1 b", "deliver c1 -> n1 b #1", "corrupt n1 -> n2 Parcel{b} #1 variant 1",
                "deliver n1 -> n2 Parcel{rubbish} #1");

        List<Integer> doubled = messages(execution, "Parcel{a}");
        assertEquals(List.of(Fate.DROPPED, Fate.DELIVERED), doubled.stream().map(execution::fate).toList());
        List<Message> messages = doubled.stream().map(execution.messages()::get).toList();
        assertEquals(List.of(4, 5), messages.stream().map(Message::sent).toList());
        assertEquals(List.of(6, 7), messages.stream().map(Message::ended).toList());
        assertEquals(List.of(2, 5), execution.steps().get(6).causes());
        assertEquals(List.of(4), execution.steps().get(5).causes());
        assertEquals(Fate.REPLACED, fate(execution, "Parcel{b}"));
        Message rubbish = execution.messages().get(message(execution, "Parcel{rubbish}"));
        assertEquals(List.of(10, 11), List.of(rubbish.sent(), rubbish.ended()));
    }

    @Test
    void actionWithAHandlerFaultCountsAsDelivered() {
        SpaceTime execution = fifo("boot n1", "throw n1 during fire n1 Alarm #1");
        assertEquals(Fate.DELIVERED, fate(execution, "Alarm"));
        assertEquals("n1", last(execution).lane());
    }

    @Test
    void recordsUncaughtExceptions() {
        SpaceTime execution = fifo("boot n1", "command c1 -> n1 burst", "deliver c1 -> n1 burst #1");
        assertEquals(
                "java.lang.IllegalStateException: burst", last(execution).record().output().uncaught().exception());
    }

    @Test
    void violationEndsTheDiagram() {
        SpaceTime execution = udp("boot n1", "boot n2", "command c1 -> n1 a", "deliver c1 -> n1 a #1",
                "deliver n1 -> n2 Parcel{a} #1", "command c1 -> n1 b", "deliver c1 -> n1 b #1",
                "deliver n1 -> n2 Parcel{b} #1", "command c1 -> n1 c", "deliver c1 -> n1 c #1",
                "deliver n1 -> n2 Parcel{c} #1", "fire n1 Alarm #1");
        assertEquals("n2 has three parcels", execution.violation().detail());
        assertEquals(11, execution.steps().size());
    }

    @Test
    void automaticStepsAreMarked() {
        SpaceTime execution = fifo("boot n1", "command c1 -> n1 go", "recovery-phase 1s");
        assertTrue(execution.steps().get(2).record().chosen());
        assertTrue(execution.steps().size() > 3);
        assertFalse(last(execution).record().chosen());
    }

    @Test
    void longTextIsTruncated() {
        SpaceTime execution = fifo("boot n1", "command c1 -> n1 " + "x".repeat(90_000),
                "deliver c1 -> n1 " + "x".repeat(90_000) + " #1");
        String text = Clipping.clip(SpaceTime.envelope(execution.messages().get(1).delivery()).text());
        assertTrue(text.length() < 21_000, () -> "still " + text.length());
        assertTrue(text.endsWith("… (70,000 more characters)"), () -> text.substring(19_900));
    }

    @Test
    void shortAndMissingTextsAreKept() {
        assertEquals("short", Clipping.clip("short"));
        assertNull(Clipping.clip(null));
    }
}
