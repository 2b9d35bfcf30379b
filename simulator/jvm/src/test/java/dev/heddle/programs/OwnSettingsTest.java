package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.start;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import dev.heddle.jvm.thread.Unsimulated;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.logging.FileHandler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A change of the JDK's configuration shows in no other process, and in no later execution. */
@ExtendWith(Rewritten.class)
class OwnSettingsTest {
    private static final class Shop {
        static final Logger LOGGER = Logger.getLogger("shop");
    }

    /** A manager like those of Log4j and JBoss. */
    public static final class CustomManager extends LogManager {}

    /** Checks the note of each of two processes, in several executions. */
    private static void assertEachNotes(String expected, Simulation.Program program) {
        assertEquals(expected + "\n" + expected, new Simulation(2, program).transcript());
    }

    @Test
    @SuppressWarnings("deprecation")
    void theLevelsAndHandlersOfLoggers() {
        assertEachNotes("[null, null, 1]", () -> {
            Logger root = Logger.getLogger("");
            note(Arrays.asList(Shop.LOGGER.getLevel(), Logger.global.getLevel(), root.getHandlers().length));
            Shop.LOGGER.setLevel(Level.FINE);
            Logger.global.setLevel(Level.OFF);
            root.removeHandler(root.getHandlers()[0]);
            assertTrue(Logger.getLogger("shop.basket").isLoggable(Level.FINE));
            assertSame(Logger.getGlobal(), Logger.getLogger(Logger.GLOBAL_LOGGER_NAME));
            assertSame(root, Logger.getGlobal().getParent());
        });
        assertNull(Logger.getLogger("shop").getLevel());
        assertEquals(1, Logger.getLogger("").getHandlers().length);
    }

    @Test
    void theConfigurationFileAndTheManagerOfLogging() {
        assertEachNotes("CustomManager true", () -> {
            Path file = Files.writeString(Path.of("/logging.properties"), "shop.level=FINE");
            System.setProperty("java.util.logging.config.file", file.toString());
            System.setProperty("java.util.logging.manager", CustomManager.class.getName());
            note(LogManager.getLogManager().getClass().getSimpleName() + " " + Shop.LOGGER.isLoggable(Level.FINE));
        });
    }

    @Test
    void systemLoggers() {
        assertEachNotes("false true", () -> {
            boolean before = System.getLogger("shop").isLoggable(System.Logger.Level.DEBUG);
            Shop.LOGGER.setLevel(Level.FINE);
            note(before + " " + System.getLogger("shop").isLoggable(System.Logger.Level.DEBUG));
        });
    }

    @Test
    void theLoggersOfTheJdkBelongToNoProcess() {
        assertEachNotes("false", () -> {
            Logger.getLogger("").setLevel(Level.ALL);
            note(System.LoggerFinder.getLoggerFinder().getLogger("java.own", Object.class.getModule())
                    .isLoggable(System.Logger.Level.DEBUG));
        });
    }

    @Test
    void aLevelSurvivesTheRealCollector() {
        assertEachNotes("FINE", () -> {
            Logger.getLogger("unreferenced").setLevel(Level.FINE);
            Unsimulated.run(System::gc);
            note(Logger.getLogger("unreferenced").getLevel());
        });
    }

    @Test
    void logFiles() {
        assertEachNotes("true", () -> {
            Shop.LOGGER.setUseParentHandlers(false);
            Shop.LOGGER.addHandler(new FileHandler("/shop.log"));
            Shop.LOGGER.info("open");
            note(Files.readString(Path.of("/shop.log")).contains("<sequence>0</sequence>"));
        });
    }

    @Test
    void theSerialFilter() {
        assertEachNotes("null", () -> {
            note(ObjectInputFilter.Config.getSerialFilter());
            ObjectInputFilter.Config.setSerialFilterFactory((current, requested) -> requested);
            ObjectInputFilter.Config.setSerialFilter(ObjectInputFilter.Config.createFilter("!*"));
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            new ObjectOutputStream(bytes).writeObject(new ArrayList<>());
            assertThrows(InvalidClassException.class,
                    new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))::readObject);
        });
        assertNull(ObjectInputFilter.Config.getSerialFilter());
    }

    @Test
    void theRedirectsOfHttp() {
        assertEachNotes("true", () -> {
            note(HttpURLConnection.getFollowRedirects());
            HttpURLConnection.setFollowRedirects(false);
            assertFalse(((HttpURLConnection) URI.create("http://n1").toURL().openConnection())
                    .getInstanceFollowRedirects());
        });
        assertTrue(HttpURLConnection.getFollowRedirects());
    }

    @Test
    void theServersOfJmx() {
        List<MBeanServer> real = MBeanServerFactory.findMBeanServer(null);
        assertEachNotes("[]", () -> {
            note(MBeanServerFactory.findMBeanServer(null));
            assertEquals(List.of(ManagementFactory.getPlatformMBeanServer(), MBeanServerFactory.createMBeanServer()),
                    MBeanServerFactory.findMBeanServer(null));
        });
        assertEquals(real, MBeanServerFactory.findMBeanServer(null));
    }

    @Test
    void exceptionsArePrintedToTheStandardErrorOfTheProcess() {
        String transcript = transcript(() -> {
            ByteArrayOutputStream printed = new ByteArrayOutputStream();
            System.setErr(new PrintStream(printed, true));
            new IOException("caught").printStackTrace();
            start("worker", () -> {
                throw new IllegalStateException("uncaught");
            }).join();
            note(printed.toString().lines().filter(line -> !line.startsWith("\t")).toList());
        });
        assertTrue(transcript.endsWith("[java.io.IOException: caught, Exception in thread \"worker\""
                + " java.lang.IllegalStateException: uncaught]"), transcript);
    }
}
