package dev.heddle.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;

/**
 * Configures logging: warnings to standard error; with {@code --debug}, everything.
 *
 * <p>It is code rather than XML, as parsing XML would delay every start.
 */
public final class Logging extends ContextAwareBase implements Configurator {
    private static final String LEVEL = "heddle.log";

    /** Configures logging. Must be called before the first logger is created. */
    static void configure(boolean debug) {
        if (debug) {
            System.setProperty(LEVEL, Level.DEBUG.levelStr);
        }
        // By default java.util.logging prints the real time, which would make executions differ.
        System.getProperties().putIfAbsent("java.util.logging.SimpleFormatter.format", "%4$s %3$s: %5$s%6$s%n");
    }

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern("%level %logger{30}: %msg%n%ex");
        encoder.start();
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(context);
        console.setTarget("System.err");
        console.setEncoder(encoder);
        console.start();
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.toLevel(System.getProperty(LEVEL), Level.WARN));
        root.addAppender(console);
        if (!root.isDebugEnabled()) {
            // Hazelcast warns about settings that users of --join cannot change.
            context.getLogger("com.hazelcast").setLevel(Level.OFF);
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }
}
