package dev.heddle.harness.inject.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Load;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.inject.phase.NextRound;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Event.Envelope;
import dev.heddle.harness.schedule.event.Arrive;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.schedule.event.SpuriousWakeup;
import dev.heddle.harness.schedule.event.StepId;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.support.text.NastyTexts;
import dev.heddle.harness.world.disk.DiskError;
import dev.heddle.harness.world.disk.DiskPoint;
import dev.heddle.harness.world.host.AppVersion;
import dev.heddle.harness.world.host.Impairment;
import dev.heddle.harness.world.load.LoadShape;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

class VocabularyTest {
    private static List<Event> withText(String text, int occurrence) {
        Envelope envelope = new Envelope("n1", "n2/worker", text, occurrence);
        return List.of(
                new Deliver(envelope),
                new Drop(envelope),
                new Duplicate(envelope),
                new Fire("n1", text, occurrence),
                new Arrive(new Deliver(envelope)),
                new Arrive(new Fire("n1", text, occurrence)),
                new Run("n1/worker", text, occurrence),
                new CrashPoint(new Deliver(envelope), new DiskPoint(DiskPoint.Operation.WRITE, occurrence)),
                new CrashPoint(new Fire("n1", text, 1), new DiskPoint(DiskPoint.Operation.SYNC, 2)),
                new ThrowFault(new Run("n1/worker", text, occurrence)),
                new Corrupt(envelope, occurrence),
                new Command("c1", "n2", text));
    }

    private static final List<Event> WITHOUT_TEXT = Stream.concat(networkFaults(), Stream.<Event>of(
            new Boot("n1"),
            new Crash("n1"),
            new Recover("n1"),
            new DiskLoss("n1"),
            Faults.slowDisk("n1", Duration.ofSeconds(3)),
            new BeginRecovery(10_000),
            new BeginRecovery(2_500),
            new NextRound(),
            new PartitionFault.Cut("n1", "n2"),
            new PartitionFault.Heal("n1", "n2"),
            new PartitionFault.HealAll(),
            new StorageError("n1", DiskError.READ, 1, false),
            new StorageError("n1", DiskError.WRITE, 1, false),
            new StorageError("n1", DiskError.WRITE, 3, false),
            new StorageError("n1", DiskError.TORN, 1, false),
            new StorageError("n1", DiskError.WRITE, 3, true),
            new StorageError("n1", DiskError.FULL, 1, true),
            new Skew("n1", 500, false),
            new Skew("n1", 0, false),
            new Skew("n1", -20, false),
            new Skew("n1", -20, true),
            new Reset("n1", "n2"),
            new Delay("n1", "n2", 4_200_000),
            new Hold("n1/worker", 5),
            new Postpone(new StepId("n1/worker", "start", 2), 40),
            new Preempt("n1/cache", "Cache.java:41", 1),
            new Preempt("n1", "Cache.java:41", 3),
            new Preempt("n1", "Cache.java:41", 1, 1),
            new Preempt("n1", "Cache.java:41", 3, 2),
            new At(2_000_000, new Preempt("n1", "Cache.java:41", 1)),
            new SpuriousWakeup("n1/cache", "Cache.java:41", 2),
            new Shutdown("n1"),
            new Shutdown.Upgrade("n1", AppVersion.NEW),
            new Shutdown.Upgrade("n1", AppVersion.OLD),
            new ScaleOut.Reserve("n3"),
            new ScaleOut.AddNode("n3"),
            new ServiceFault("n1", 2),
            new SlowPeer("db", Duration.ofMillis(900), Duration.ofSeconds(30)),
            new Load(new LoadShape(50, Duration.ofSeconds(20), Duration.ofSeconds(120))),
            new Load(new LoadShape(1, Duration.ZERO, Duration.ofMillis(2_500))),
            new End(),
            new At(0, new End()),
            new At(14_200_000_000L, new Command("c1", "n1", "x y")),
            new Sever("n1", "n2"),
            new PartitionFault.Partition(List.of(List.of("n1"), List.of("n2", "n3"))),
            new PartitionFault.Partition(List.of(List.of("n1"), List.of("n2"), List.of("n3", "n4"))))).toList();

    private static Stream<Event> timedFaults() {
        return Faults.VOCABULARY.verbs().stream().filter(verb -> verb.form().example().equals(verb.word() + " n1 3s"))
                .map(verb -> (TimedNodeFault) Faults.VOCABULARY.parse(verb.form().example()))
                .flatMap(fault -> Stream.of(37, 2_500, 6_000).map(fault::lasting));
    }

    private static Stream<Event> networkFaults() {
        return Stream.of(
                Stream.of(new NewAddress("n1")),
                timedFaults(),
                Stream.of(Impairment.values()).map(impairment -> new NetworkFault(
                        impairment, "n1", "n2", impairment.unit() == Impairment.Unit.NONE ? 0 : 429, 3)))
                .flatMap(events -> events);
    }

    @ParameterizedTest
    @FieldSource("dev.heddle.harness.support.text.NastyTexts#ALL")
    void eventsRoundTripWithAnyText(String text) {
        withText(text, 3).forEach(VocabularyTest::assertComesBack);
    }

    @ParameterizedTest
    @FieldSource("WITHOUT_TEXT")
    void otherEventsRoundTrip(Event event) {
        assertComesBack(event);
    }

    @Test
    void randomEventsRoundTrip() {
        Rng rng = new Rng(3);
        for (int i = 0; i < 1000; i++) {
            withText(NastyTexts.draw(rng), 1 + rng.nextInt(999_999_999)).forEach(VocabularyTest::assertComesBack);
        }
    }

    private static void assertComesBack(Event event) {
        String line = event.line();
        assertEquals(event, Faults.VOCABULARY.parse(line), line);
    }

    @Test
    void everyVerbIsTested() {
        Set<String> tested = new TreeSet<>();
        Stream.concat(withText("x", 1).stream(), WITHOUT_TEXT.stream())
                .forEach(e -> tested.add(e.line().split(" ")[0]));
        Set<String> all = new TreeSet<>();
        Faults.VOCABULARY.verbs().forEach(verb -> all.add(verb.word()));
        assertEquals(all, tested);
    }

    @Test
    void linesMatchTheDocumentedFormat() {
        assertEquals(
                "deliver n1 -> n2 RequestVote{term=1 candidate=n1} #1",
                new Deliver(new Envelope("n1", "n2", "RequestVote{term=1 candidate=n1}", 1)).line());
        assertEquals("fire n1 ElectionTimeout #2", new Fire("n1", "ElectionTimeout", 2).line());
        assertEquals("run n1 Future#3", new Run("n1", "Future", 3).line());
        assertEquals("command c1 -> n1 append w7", new Command("c1", "n1", "append w7").line());
        assertEquals(
                "partition n1 n2 | n3 n4",
                new PartitionFault.Partition(List.of(List.of("n1", "n2"), List.of("n3", "n4"))).line());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "boot", "boot ", "boot n1 n2", "boot n1 ", "crash", "recover n1 now", "deliver", "deliver n1 -> n2",
                "deliver n1 -> n2 x", "deliver n1 -> n2 x #0", "deliver n1 -> n2 x #-1", "deliver n1 -> n2 x #1 ",
                "deliver n1 -> n2 #1", "deliver n1 -> n2 x #9999999999", "deliver n1 -> n2 x #01", "deliver -> n2 x #1",
                "deliver  -> n2 x #1", "deliver n1 ->  x #1", "deliver n1 n1 -> n2 x #1", "deliver n1 -> n2 \\x #1",
                "fire n1", "fire n1 #1", "fire n1 x", "fire n1 x#1", "fire  x #1", "run n1", "run n1 x", "run n1 #",
                "run n1 x#0", "command", "command c1 -> n1", "command c1 n1 x", "command c1 -> n1 a\\", "cut n1",
                "cut n1 n2", "cut n1 -> n2 n3", "heal", "heal none", "sever n1 n2",
                "reset n1 ->", "partition", "partition n1 n2",
                "partition n1 | ", "partition | n1", "partition n1  n2 | n3", "partition n1|n2", "drop n1 -> n2 x",
                "duplicate n1 -> n2 x", "crash n1 during deliver n2 -> n1 x #1", "crash n1 during after write 1",
                "crash n1 during deliver n2 -> n1 x #1 after write 0",
                "crash n1 during deliver n2 -> n1 x after write 1",
                "crash n1 during deliver n2 -> n1 x #1 after flush 1", "crash n1 n2 during fire n1 t #1 after write 1",
                "throw n1", "throw n1 during", "throw n1 during deliver n2 -> n1 x", "storage-error n1",
                "storage-error n1 read partway", "storage-error n1 partway", "storage-error n1 write partway #2",
                "storage-error n1 fire", "storage-error n1 n2 read", "storage-error read", "skew n1", "skew n1 500ms",
                "skew n1 +500", "skew n1 -0ms", "skew n1 +05ms", "skew +5ms", "corrupt n1 -> n2 x #1",
                "corrupt n1 -> n2 x #1 variant 0", "corrupt n1 -> n2 x variant 1", "load 50 for 3s", "load 0/s for 3s",
                "load 5/s", "slow-peer db 3s"
            })
    void malformedLineIsRejectedWithTheExpectedSyntax(String line) {
        String message =
                assertThrows(IllegalArgumentException.class, () -> Faults.VOCABULARY.parse(line)).getMessage();
        assertTrue(message.startsWith("expected the form '") || message.contains("backslash"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Boot n1", "explode n1", " boot n1", "\tboot n1", "-> x", "n1 crash"})
    void anUnknownEventIsRefusedWithTheKnownOnes(String line) {
        String message =
                assertThrows(IllegalArgumentException.class, () -> Faults.VOCABULARY.parse(line)).getMessage();
        assertTrue(message.startsWith("unknown event '") && message.contains("boot, deliver, fire"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"throw n1 during boot n1", "crash n1 during recover n1 after write 1"})
    void faultsHappenInHandlersOnly(String line) {
        String message = assertThrows(IllegalArgumentException.class, () -> Faults.VOCABULARY.parse(line)).getMessage();
        assertTrue(message.contains("expected one of deliver, fire, run"), message);
    }

    @Test
    void faultNodeMustMatchTheHandlerNode() {
        String line = "throw n1 during deliver n1 -> n2/x a #1";
        String message = assertThrows(IllegalArgumentException.class, () -> Faults.VOCABULARY.parse(line)).getMessage();
        assertTrue(message.contains("'n1'") && message.contains("'n2'"), message);
    }

    @Test
    void aLongWordIsCutInTheError() {
        String message =
                assertThrows(IllegalArgumentException.class, () -> Faults.VOCABULARY.parse("x".repeat(100_000)))
                        .getMessage();
        assertTrue(message.length() < 400, message);
    }
}
