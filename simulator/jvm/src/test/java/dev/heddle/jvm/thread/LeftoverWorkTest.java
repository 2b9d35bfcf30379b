package dev.heddle.jvm.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.world.thread.TestNode;
import dev.heddle.jvm.thread.LeftoverWork.Membership;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The threads that are exempt from the limits of the running test. */
class LeftoverWorkTest {
    private final LeftoverWork leftovers = new LeftoverWork();
    private final Membership framework = leftovers.newMembership();
    private final Membership worker = leftovers.newMembership();

    @BeforeEach
    void endFirstTest() {
        leftovers.numberEventsBy(() -> 1);
        framework.run();
        leftovers.endTest();
    }

    @Test
    void onlyTheFrameworkBelongsToTheNextTest() {
        worker.run();
        assertTrue(leftovers.isRunning());
        framework.run();
        assertFalse(leftovers.isRunning());
    }

    @Test
    void aTestOwnsTheThreadsThatItStartsOrWakes() {
        worker.inherit();
        assertFalse(worker.isLeftover());
        assertFalse(leftovers.newMembership().isLeftover());
    }

    @Test
    void aLeftoverThreadExemptsTheThreadsThatItStartsButNotTheTest() {
        worker.run();
        framework.inherit();
        assertTrue(leftovers.newMembership().isLeftover());
        assertFalse(framework.isLeftover());
    }

    @Test
    void leftoverWorkSlowsDownOnlyBeyondTheStepLimitOfATest() {
        assertEquals(1, LeftoverWork.waitMicros(TestNode.MAX_STEPS));
        assertEquals(1_024, LeftoverWork.waitMicros(2 * TestNode.MAX_STEPS));
    }
}
