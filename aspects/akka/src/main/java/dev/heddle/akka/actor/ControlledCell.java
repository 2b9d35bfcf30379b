package dev.heddle.akka.actor;

/** The interface that a woven {@code ActorCell} implements. */
public interface ControlledCell {
    /** Returns the engine's view of the actor's mailbox, or null before its first use. */
    ScheduledMailbox scheduledMailbox();

    void scheduledMailbox(ScheduledMailbox mailbox);
}
