package dev.heddle.system.process;

/** The part of a plug-in that the processes of one classpath share. */
@FunctionalInterface
public interface Deployment {
    /** Returns the plug-in's part of a new process. */
    ProcessPlugin start(ProcessHost host);
}
