package dev.heddle.jvm.process;

import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.jvm.stack.Frames;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;

/** The calls that fail as they would in a locked-down container, and do not end the execution. */
public final class Denials {
    /** The message of the exception with which a {@linkplain #deny denied} call fails. */
    public static final String NOT_PERMITTED = "Operation not permitted " + UncontrolledBehavior.REFUSED;

    private Denials() {}

    /**
     * Records a call that fails as it would in a locked-down container, so that a library can fall back. Must be called
     * in a simulation.
     *
     * @param what the attempt, such as "started the program git"
     * @return the message of the exception that the caller has to throw
     */
    public static String deny(String what, String remedy) {
        recordDenial(what, remedy);
        return NOT_PERMITTED;
    }

    /** Like {@link #deny}, but returns the recorded call. */
    public static UncontrolledBehavior recordDenial(String what, String remedy) {
        Carrier carrier = Carrier.current();
        carrier.dependsOnProcess();
        Endpoint owner = SimulatedThread.currentOwner();
        UncontrolledBehavior blocked =
                UncontrolledBehavior.by(owner == null ? "setup" : owner.name(), what + Frames.caller(), remedy, false);
        SimulatedProcess.of(carrier).denied(blocked);
        return blocked;
    }
}
