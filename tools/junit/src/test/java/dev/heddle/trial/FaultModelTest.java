package dev.heddle.trial;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Fault;
import dev.heddle.api.LeaderReporter;
import dev.heddle.api.Loss;
import dev.heddle.api.Result;
import dev.heddle.api.Scenario;
import dev.heddle.api.Service;
import dev.heddle.api.ServiceContext;
import dev.heddle.api.fuzz.ScenarioSupplier;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The statements by which a scenario limits and aims its faults. */
@Tag("long")
class FaultModelTest {
    /** The nodes that have crashed, and have not started again. */
    private static final class DownNodes implements Service.Embedded<Set<String>> {
        private final Set<String> names = new TreeSet<>();
        private ServiceContext context;

        @Override
        public void start(ServiceContext started) {
            context = started;
            names.clear();
        }

        @Override
        public Set<String> state() {
            return names;
        }

        void register() {
            String node = context.callingNode();
            names.remove(node);
            context.onCrash(() -> names.add(node));
        }
    }

    private static Scenario needingTwoNodes() {
        DownNodes down = new DownNodes();
        return Scenario.processes(3, () -> {
            down.register();
            tick();
        }).uses(down).tolerates(Fault.CRASH, Fault.OUTAGE).always("one-down", states -> states.of(down).size() <= 1);
    }

    private static Scenario strangersWithALeader() {
        ClientWorkload ids = ClientWorkload.uniqueIds();
        LeaderReporter leader = new LeaderReporter();
        return Scenario.processes(2, number -> {
            leader.leadsWhile(() -> number == 2);
            Thread.sleep(1_000);
            AtomicLong last = new AtomicLong();
            ids.serve(_ -> Result.ok(last.incrementAndGet()));
            tick();
        }).uses(leader).workload(ids);
    }

    private static void tick() throws InterruptedException {
        while (true) {
            Thread.sleep(1_000);
        }
    }

    private static String failureOf(ScenarioSupplier scenario) {
        return assertThrows(AssertionError.class, () -> Heddle.settings().executions(20).fuzz(scenario)).getMessage();
    }

    @Test
    void anySystemCanNameItsLeader() {
        String message = failureOf(FaultModelTest::strangersWithALeader);

        assertTrue(message.contains("Leaders: n2 from"), message);
    }

    @Test
    void aSearchKeepsWithinTheLimit() {
        assertTrue(failureOf(FaultModelTest::needingTwoNodes).contains("one-down violated"));

        Heddle.settings().executions(20).fuzz(() -> needingTwoNodes().atMost(1, Loss.PROCESS, Duration.ofSeconds(1)));
    }
}
