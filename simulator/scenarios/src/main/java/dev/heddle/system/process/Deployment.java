package dev.heddle.system.process;

/** The part of a plug-in that is shared by all processes with the same classpath. */
@FunctionalInterface
public interface Deployment {
    /** Creates the plug-in's state for a new process. */
    ProcessPlugin start(ProcessHost host);
}
