package dev.heddle.system.process;

/** The part of a plug-in that is shared by all processes with the same classpath. */
@FunctionalInterface
public interface Deployment {
    /** Returns the plug-in's part of a new process. */
    ProcessPlugin start(ProcessHost host);
}
