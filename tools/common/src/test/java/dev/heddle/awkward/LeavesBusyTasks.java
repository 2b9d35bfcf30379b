package dev.heddle.awkward;

import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A test that leaves an endless chain of tasks behind, like an actor that keeps sending itself messages. */
@TestMethodOrder(MethodOrderer.MethodName.class)
class LeavesBusyTasks {
    @Test
    void leavesTasks() {
        ForkJoinPool.commonPool().execute(this::leavesTasks);
    }

    @Test
    void sleeps() throws InterruptedException {
        Thread.sleep(6_000);
    }
}
