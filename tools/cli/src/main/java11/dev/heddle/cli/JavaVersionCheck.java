package dev.heddle.cli;

import dev.heddle.jvm.agent.Agent;
import java.lang.instrument.Instrumentation;

/**
 * The first class that {@code java -jar heddle.jar} loads. It is compiled for an old release, so that an older JDK
 * prints a sentence instead of a stack trace.
 */
public final class JavaVersionCheck {
    private static final int REQUIRED = 25;
    private static final int USAGE_ERROR = 2;

    private JavaVersionCheck() {}

    /** Called by the JVM before it loads the main class. Starts the agent, or exits. */
    public static void agentmain(String options, Instrumentation instrumentation) {
        if (Runtime.version().feature() < REQUIRED) {
            System.err.println("heddle: " + System.getProperty("java.home") + " is Java "
                    + System.getProperty("java.version") + "; run heddle.jar with JDK " + REQUIRED);
            System.exit(USAGE_ERROR);
        }
        Agent.agentmain(options, instrumentation);
    }
}
