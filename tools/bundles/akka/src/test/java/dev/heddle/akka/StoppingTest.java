package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The actors of a node that is down stop without preemption, because nothing would resume them. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StoppingTest {
    /** Plans a preemption of n1. The step of n2 switches the checks for preemptions on. */
    private static Script withPreemption() {
        return Script.start().follow("preempt n1 at Stopping.java:16").command("n2", "go");
    }

    @Test
    void aHandlerIsPreemptedAtThePlace() {
        try (Rig rig = Rig.of("Stopping", "counts").run(withPreemption().command("go"))) {
            assertTrue(rig.events().toString().contains("resume at Stopping.java:16"), rig.events()::toString);
        }
    }

    @Test
    void theCleanupOfAnExecutionIsNotPreempted() {
        Rig rig = Rig.of("Stopping", "counts").run(withPreemption());
        rig.close();
        assertNotNull(rig.coordinator().world().preemptions().unreached());
    }

    @Test
    void aCrashIsNotPreempted() {
        Script script = withPreemption().crash("n1").recover("n1").command("go");
        try (Rig rig = Rig.of("Stopping", "counts").run(script)) {
            assertEquals(List.of("1", "1"), rig.responses());
        }
    }
}
