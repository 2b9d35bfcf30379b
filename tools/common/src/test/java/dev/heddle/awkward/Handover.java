package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The tests of a multi-JVM spec whose JVMs meet through files. One of them is flaky. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class Handover {
    private static final int INDEX = Integer.getInteger("multinode.index");

    private static void enterBarrier(String name) throws IOException, InterruptedException {
        Files.createFile(Path.of(name + INDEX));
        while (Files.notExists(Path.of(name + (1 - INDEX)))) {
            Thread.sleep(1_000);
        }
    }

    @Test
    @Order(1)
    void hasItsOwnProperties() throws IOException, InterruptedException {
        assertEquals(2, Integer.getInteger("multinode.max-nodes"));
        assertTrue(getClass().getName().endsWith("Node" + (INDEX + 1)));
        assertEquals(INDEX == 1 ? "second" : null, System.getProperty("handover.leg"));
        enterBarrier("started");
    }

    @Test
    @Order(2)
    void waitsTooBriefly() throws IOException, InterruptedException {
        // The barrier releases the JVMs up to a second apart.
        Thread.sleep(5_000 - System.currentTimeMillis() % 5_000);
        if (INDEX == 0) {
            for (int stride = 0; stride < 5; stride++) {
                Thread runner = new Thread(() -> {});
                runner.start();
                runner.join();
            }
            Files.createFile(Path.of("baton"));
        } else {
            Thread.sleep(30);
            assertTrue(Files.exists(Path.of("baton")));
        }
        enterBarrier("passed");
    }

    @Test
    @Order(3)
    void goesOnAfterTheFirstJvmHasExited() throws IOException, InterruptedException {
        if (INDEX == 0) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> Path.of("hook").toFile().mkdir()));
            System.exit(0);
            Files.createFile(Path.of("returned"));
        }
        Thread.sleep(60_000);
        assertTrue(Files.exists(Path.of("hook")) && Files.notExists(Path.of("returned")));
    }
}
