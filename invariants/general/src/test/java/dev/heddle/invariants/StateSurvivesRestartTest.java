package dev.heddle.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.NodeView;
import java.util.Arrays;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

class StateSurvivesRestartTest {
    private record Account(String password) implements NodeView {
        @Override
        public void fields(BiConsumer<String, Object> field) {
            field.accept("password", password);
        }
    }

    @Test
    void aChangedSecretIsAViolationThatDoesNotShowIt() {
        FakeCluster cluster = new FakeCluster(1);
        cluster.revision = 1;
        Monitor monitor = new StateSurvivesRestart().newMonitor();
        for (NodeView view : Arrays.asList(new Account("before"), null)) {
            cluster.views[0] = view;
            assertNull(monitor.afterStep(cluster, 0));
        }

        cluster.views[0] = new Account("after");
        assertEquals("n1 had password=MASKED before the crash, and password=MASKED after it, each with 1 stored change",
                monitor.afterStep(cluster, 0).detail());
    }
}
