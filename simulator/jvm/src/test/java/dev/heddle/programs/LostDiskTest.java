package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.world.delivery.Node;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A node that has lost its disk restarts with the files of its first start. */
@ExtendWith(Rewritten.class)
class LostDiskTest {
    private static final Path LOG = Path.of("log");

    private static Node node() {
        return SimulatedProcess.current().node();
    }

    /** Appends the number of this incarnation to a synced file, and returns the file's contents. */
    private static String recordStart() throws Exception {
        return Files.readString(Files.writeString(LOG, String.valueOf(node().incarnation()), CREATE, APPEND, DSYNC));
    }

    @Test
    void theNextProcessHasOnlyTheInstalledFilesAndKeepsItsNewOnes() {
        Path installed = Path.of("pom.xml");
        assertEquals("1 true\n2 true\n23 false", new Simulation(() -> {
            note(recordStart() + " " + Files.deleteIfExists(installed));
        }).with("at 1s crash n1", "at 1s lose-disk n1", "at 2s recover n1", "at 3s crash n1",
                "at 4s recover n1").transcript());
    }

    @Test
    void aNodeThatIsDownCanLoseItsDiskAndOthersKeepTheirs() {
        assertEquals("n1 2\nn2 12", new Simulation(2, () -> {
            String starts = recordStart();
            if (node().incarnation() > 1) {
                note(node() + " " + starts);
            }
        }).with("at 1s crash n1", "at 2s lose-disk n1", "at 3s recover n1", "at 4s crash n2", "at 5s recover n2")
                .transcript());
    }
}
