package dev.heddle.harness.inject.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.world.call.CallLog;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallStack;
import dev.heddle.harness.world.call.CallingTool;
import dev.heddle.harness.world.delivery.Task;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NamedCallsTest {
    private final Bench bench = new Bench(1, NetworkKind.FIFO, Timing.SIMULATED);
    private final CallLog log = bench.world.port().calls();

    /** A request to a service. Its arrival leads to the calls of the remaining methods. */
    private final class Exchange extends Task {
        private final List<String> remaining;

        Exchange(List<String> remaining) {
            super(bench.at("n1"));
            this.remaining = remaining;
        }

        @Override
        public boolean isServiceExchange() {
            return true;
        }

        @Override
        protected void perform() {
            callFrom(remaining);
        }

        @Override
        protected String describe() {
            return "update";
        }
    }

    @BeforeEach
    void boot() {
        bench.bootBeforeFirstRound();
    }

    private void callFrom(List<String> methods) {
        if (!methods.isEmpty()) {
            Exchange exchange = new Exchange(methods.subList(1, methods.size()));
            bench.world.port().submit(exchange);
            log.locateBy(() -> () -> new CallStack(methods.subList(0, 1), List.of(), "", CallingTool.NONE));
            log.add(bench.node("n1"), null, CallPurpose.of("update")).requestedBy(exchange);
        }
    }

    private void request(String text, String... methods) {
        log.requested(0, text);
        callFrom(List.of(methods));
        bench.world.endStep();
    }

    private Optional<Long> placeOf(String line) {
        return new FaultPlacement((At) Faults.VOCABULARY.parse(line), log.all()).find(0).map(At::nanos);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fail-call n1 -> db UPDATE wallets #2", "fail-call reply to n1 Store.put #1 in A.b,C.d",
        "fail-call n1 #3 on request n1 -> db commit #1", "crash n1 after call n1 response #1 for POST /orders/*",
        "error-after n1 -> pay 503 on request n1 -> pay POST /charges #2 for Buy in Shop.buy"})
    void aFaultWithItsCallIsReadAsItIsWritten(String fault) {
        Event event = Faults.VOCABULARY.parse("at 1s " + fault);

        assertTrue(At.pointOf(event).isPresent());
        assertEquals("at 1s " + fault, event.line());
    }

    @Test
    void aCommandNamesNoCall() {
        assertEquals(Optional.empty(),
                At.pointOf(Faults.VOCABULARY.parse("at 1s command c1 -> n1 a after call b c #1")));
    }

    @Test
    void overlappingRequestsCountTheirOwnCalls() {
        request("Pay", "A.debit", "A.credit");
        request("Refund", "A.debit", "A.credit");
        bench.runToEnd();

        assertEquals(List.of("n1: update #2 for Pay", "n1: update #2 for Refund", "n1: update for Pay",
                "n1: update for Refund"), log.all().stream().map(call -> call.id().words()).sorted().toList());
    }

    @Test
    void aFaultThatWaitsIsNamedAfterTheCallThatItHits() {
        bench.follow("at 0s fail-call n1 #2");
        request("Pay", "A.debit", "A.credit");
        bench.runToEnd();

        assertEquals("at 0s fail-call n1 #2 on request n1 update #2 for Pay in A.credit",
                new HitCalls(bench.world).addTo(bench.world.history().events()).get(0).line());
    }

    @Test
    void methodsOnlyBreakTies() {
        request("Pay", "A.cash");
        bench.runToEnd();
        request("Pay", "A.card");
        bench.runToEnd();

        long first = placeOf("at 0s fail-call n1 UPDATE #1 for Pay in A.cash").orElseThrow();
        assertTrue(placeOf("at 0s fail-call n1 update #1 for Pay in A.card").orElseThrow() > first);
        assertEquals(Optional.of(first), placeOf("at 0s fail-call n1 update #1 for Pay in A.renamed"));
        assertEquals(Optional.empty(), placeOf("at 0s fail-call n1 update #2 for Pay in A.cash"));
        assertEquals(Optional.empty(), placeOf("at 0s fail-call n1 update #1 for Refund in A.cash"));
    }

    @Test
    void aFullLogKeepsOnlyTheCallsThatAReplayLooksFor() {
        log.alwaysKeep(List.of(new CallId.Route("n1", "", "update")));
        for (int i = 0; i < 50_000; i++) {
            log.add(bench.node("n1"), null, CallPurpose.of("poll"));
        }
        log.locateBy(() -> {
            throw new AssertionError("captured the stack of a dropped call");
        });
        log.add(bench.node("n1"), null, CallPurpose.of("poll"));
        request("Pay", "A.debit");
        bench.runToEnd();

        assertTrue(placeOf("at 0s fail-call n1 update #1 for Pay").isPresent());
    }

    @ParameterizedTest
    @CsvSource({"on request n1 update #1 for Pay, true", "on request n1 update #1 for Refund, true",
        "after call n1 update #1 for Pay, false", "on request n1 update #2 for Pay, false"})
    void aPauseInterruptsAllCallsInProgressAndNoOthers(String point, boolean interrupted) {
        request("Pay", "A.debit", "A.credit");
        request("Refund", "A.debit");
        bench.follow("at 0s pause n1 1s");
        bench.runToEnd();

        At fault = (At) Faults.VOCABULARY.parse("at 0s pause n1 1s " + point);
        assertEquals(interrupted, new HitCalls(bench.world).interruptedItsCall(fault));
    }
}
