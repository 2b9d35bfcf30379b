package dev.heddle.system.container;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.Carrier;
import java.util.Set;

/**
 * The answer that a process gets if it looks for Docker. Docker seems to be present, except in the execution that finds
 * out whether a test with a missing image would skip itself.
 */
public final class DockerPresence {
    private boolean hidden;

    private DockerPresence() {}

    private static DockerPresence of(SimulatedProcess process) {
        return process.singleton(DockerPresence.class, DockerPresence::new);
    }

    public static void hideFrom(SimulatedProcess process) {
        of(process).hidden = true;
    }

    /** Throws the exception with which Testcontainers reports that there is no Docker, if Docker is hidden. */
    public static void require() {
        SimulatedProcess process = SimulatedProcess.current();
        if (process == null) {
            return;
        }
        // A static field that holds the answer must not be reused in another execution.
        Carrier.current().dependsOnProcess();
        if (of(process).hidden) {
            throw new IllegalStateException("Could not find a valid Docker environment");
        }
    }

    /** Blocks a call that needs an image for which Heddle has no server, and returns the error to throw. */
    public static Error refusalOfImage(String action, String remedy) {
        Error refusal = Carrier.refusal(action, remedy);
        SimulatedProcess process = SimulatedProcess.current();
        if (process != null && refusal.getMessage() != null) {
            process.jvm().port().remark(new Remark(Remark.Topic.MISSING_IMAGE, refusal.getMessage()));
        }
        return refusal;
    }

    /** Returns true if a blocked call was a {@link #refusalOfImage}, given the remarks of its execution. */
    public static boolean lackedImage(UncontrolledBehavior blocked, Set<Remark> remarks) {
        return remarks.contains(new Remark(Remark.Topic.MISSING_IMAGE, blocked.what()));
    }
}
