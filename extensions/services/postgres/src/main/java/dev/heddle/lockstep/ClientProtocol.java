package dev.heddle.lockstep;

/** The protocol-specific callbacks for one connection of a {@link LockstepService}. */
public interface ClientProtocol {
    /** Called when bytes have arrived. Returns false if the protocol itself rejected the client. */
    boolean tryAdmit();

    /** Called after each turn of the client's process. Returns the name of its output in schedules, or null. */
    String replied(LockstepProcess process, byte[] output);

    /** Returns the request that the server is working on, for an error message. */
    String openRequest();
}
