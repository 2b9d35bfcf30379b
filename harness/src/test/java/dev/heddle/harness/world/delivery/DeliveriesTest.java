package dev.heddle.harness.world.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.BlockedReason;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.ToyMailbox;
import dev.heddle.harness.toy.ToyMessage;
import dev.heddle.harness.toy.ToyTimer;
import dev.heddle.harness.world.World;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The two stages of a delivery: the arrival in a mailbox, and the turn. */
class DeliveriesTest {
    private Bench bench = Bench.up(2, NetworkKind.FIFO);
    private ToyMailbox mailbox = new ToyMailbox(bench.world.port());

    private ToyMessage message(String from, String text) {
        return new ToyMessage(bench.at(from), bench.at("n1"), text, own -> mailbox.add(own, () -> bench.log.add(text)));
    }

    /** Sends a message from another node to the mailbox of n1. */
    private ToyMessage remote(String text) {
        ToyMessage message = message("n2", text);
        bench.world.port().send(message);
        return message;
    }

    /** Puts a message of n1 itself into its mailbox. */
    private ToyMessage local(String text) {
        ToyMessage message = message("n1", text);
        mailbox.add(message, () -> bench.log.add(text));
        return message;
    }

    private ToyTimer timer(String name) {
        ToyTimer timer =
                ToyTimer.sending(bench.at("n1"), World.EPOCH_NANOS + 100, name, mailbox, () -> bench.log.add(name));
        bench.world.port().arm(timer);
        return timer;
    }

    private void simulateTime() {
        bench = new Bench(2, NetworkKind.FIFO, Timing.SIMULATED);
        bench.boot();
        mailbox = new ToyMailbox(bench.world.port());
    }

    private String blockedReason(String line) {
        return BlockedReason.of(Faults.VOCABULARY.parse(line), bench.world);
    }

    @Test
    void aMessageToAnEmptyMailboxIsHandledInTheStepOfItsArrival() {
        bench.apply(remote("a"));
        assertEquals(List.of("a"), bench.log);
        assertEquals("deliver n2 -> n1 a #1", bench.last());
        assertEquals(List.of(), bench.world.ready());
    }

    @Test
    void aMessageWaitsBehindThoseInTheMailbox() {
        ToyMessage first = local("first");
        ToyMessage second = remote("second");
        bench.apply(second);
        assertEquals("arrive n2 -> n1 second #1", bench.last());
        assertTrue(bench.world.isPending(second));
        assertEquals(List.of(first), bench.world.ready());
        assertFalse(bench.follow("deliver n2 -> n1 second #1"));
        assertEquals("it is not next in the mailbox of n1", blockedReason("deliver n2 -> n1 second #1"));

        assertTrue(bench.follow("deliver n1 -> n1 first #1"));
        assertTrue(bench.follow("deliver n2 -> n1 second #1"));
        assertEquals(List.of("first", "second"), bench.log);
        assertFalse(bench.world.isPending(second));
    }

    @Test
    void anArrivalInAScheduleDoesNotRunTheHandler() {
        remote("a");
        assertTrue(bench.follow("arrive n2 -> n1 a #1"));
        assertEquals(List.of(), bench.log);
        assertFalse(bench.follow("arrive n2 -> n1 a #1"));
        assertTrue(bench.follow("deliver n2 -> n1 a #1"));
        assertEquals(List.of("a"), bench.log);
    }

    @Test
    void bothStagesCountAsOneDelivery() {
        long before = bench.world.deliveries();
        remote("a");
        bench.follow("arrive n2 -> n1 a #1");
        bench.follow("deliver n2 -> n1 a #1");
        assertEquals(before + 1, bench.world.deliveries());
    }

    @Test
    void theNetworkCannotTouchAMessageInAMailbox() {
        remote("a");
        bench.follow("arrive n2 -> n1 a #1");
        assertFalse(bench.follow("drop n2 -> n1 a #1"));
        bench.cut("n2", "n1");
        assertTrue(bench.follow("deliver n2 -> n1 a #1"));
    }

    @Test
    void anExpiredTimerCannotBeCancelledAndKeepsItsPlace() {
        ToyTimer timer = timer("t");
        assertTrue(bench.follow("expire n1 t #1"));
        assertEquals(World.EPOCH_NANOS + 100, bench.world.nowNanos());
        assertFalse(bench.world.port().cancel(timer));
        bench.apply(remote("later"));
        assertTrue(bench.follow("fire n1 t #1"));
        assertTrue(bench.follow("deliver n2 -> n1 later #1"));
        assertEquals(List.of("t", "later"), bench.log);
    }

    @Test
    void aTimerThatFiresBehindAMessageOnlyExpires() {
        local("first");
        bench.apply(timer("t"));
        assertEquals("expire n1 t #1", bench.last());
    }

    @Test
    void aFaultThatMissesItsHandlerIsRecordedAsAnArrival() {
        local("first");
        remote("a");
        assertTrue(bench.follow("throw n1 during deliver n2 -> n1 a #1"));
        assertEquals("arrive n2 -> n1 a #1", bench.last());
        assertTrue(bench.world.faultFree());
    }

    @Test
    void aCrashLosesTheMailbox() {
        ToyMessage ready = local("ready");
        ToyMessage behind = remote("behind");
        ToyTimer expired = timer("t");
        bench.apply(behind);
        bench.apply(expired);
        bench.crash("n1");
        bench.recover("n1");
        assertEquals(List.of(), bench.world.ready());
        assertTrue(Stream.of(ready, behind, expired).noneMatch(bench.world::isPending));
        assertEquals("it was already delivered or lost", blockedReason("deliver n2 -> n1 behind #1"));
    }

    @Test
    void aWithdrawnMessageStaysPendingAndADiscardedMessageDoesNot() {
        ToyMessage message = local("a");
        bench.world.port().withdraw(message);
        assertEquals(List.of(), bench.world.ready());
        assertTrue(bench.world.isPending(message));
        bench.world.port().discard(message);
        assertFalse(bench.world.isPending(message));
    }

    @Test
    void aTaskThatRunsAtOnceIsPartOfTheStepThatSubmitsIt() {
        Task task = new Bookkeeping(bench.at("n1"), true);
        bench.apply(bench.send("n2", "n1", "a", () -> bench.world.port().ready(task, () -> bench.log.add("task"))));
        assertEquals(List.of("task"), bench.log);
        assertEquals("deliver n2 -> n1 a #1", bench.last());
        assertFalse(bench.world.history().created().contains(task));
    }

    @Test
    void fifteenInternalStepsCountAsOneDelivery() {
        long before = bench.world.deliveries();
        for (int i = 1; i <= 30; i++) {
            Task task = new Bookkeeping(bench.at("n1"), false);
            bench.world.port().submit(task);
            bench.apply(task);
            assertEquals(before + i / 15, bench.world.deliveries());
        }
    }

    @Test
    void inSimulatedTimeBothStagesAreOneStepOnAnIdleNode() {
        simulateTime();
        remote("a");
        assertEquals(List.of("deliver n2 -> n1 a #1"), bench.runToEnd());
    }

    @Test
    void aHeldActorHandlesNothingWhileOthersGoOn() {
        simulateTime();
        assertTrue(bench.follow("at 0s hold n1 for 10ms"));
        remote("a");
        bench.submit("n1/other", "work");
        List<String> steps = bench.runToEnd();
        assertEquals(Set.of("arrive n2 -> n1 a #1", "run n1/other work#1"), Set.copyOf(steps.subList(0, 2)));
        assertEquals("deliver n2 -> n1 a #1", steps.get(2));
        assertEquals(World.EPOCH_NANOS + 10_000_000, bench.world.nowNanos());
        assertTrue(bench.world.faultFree());
    }

    @Test
    void aHoldPostponesWorkThatIsReadyAlready() {
        simulateTime();
        bench.submit("n1", "held");
        bench.submit("n1/other", "free");
        assertTrue(bench.follow("at 0s hold n1 for 10ms"));
        assertEquals(List.of("run n1/other free#1", "run n1 held#1"), bench.runToEnd());
        assertEquals(World.EPOCH_NANOS + 10_000_000, bench.world.nowNanos());
    }

    @Test
    void aHoldNeedsSimulatedTime() {
        assertFalse(bench.follow("hold n1 for 10ms"));
    }

    private static final class Bookkeeping extends Task {
        private final boolean atOnce;

        Bookkeeping(Endpoint owner, boolean atOnce) {
            super(owner);
            this.atOnce = atOnce;
        }

        @Override
        public boolean isInternal() {
            return true;
        }

        @Override
        protected boolean runsAtOnce() {
            return atOnce;
        }

        @Override
        protected void perform() {}

        @Override
        protected String describe() {
            return "bookkeeping";
        }
    }
}
