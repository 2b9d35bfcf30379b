package dev.heddle.system.process;

/** The part of a plug-in that all processes of a system share. */
@FunctionalInterface
public interface Deployment {

    /** Returns the plug-in's part of a new process. */
    Resident start(ProcessHost host);

    /** Forgets the last execution. */
    default void reset() {}
}
