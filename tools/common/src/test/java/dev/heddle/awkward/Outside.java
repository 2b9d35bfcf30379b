package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests that start a real process, which leaves a file behind, beside one that fails. */
@TestMethodOrder(MethodOrderer.MethodName.class)
class Outside {
    private static int start(String file) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(java, "-version").redirectError(Path.of(System.getProperty("outside"), file).toFile())
                .start().waitFor();
    }

    @Test
    void passesOutside() throws Exception {
        assertEquals(0, start("passes"));
    }

    @Test
    void failsOutside() throws Exception {
        assertEquals(1, start("fails"));
    }

    @Test
    void fails() {
        assertEquals(5, 2 + 2);
    }

    @Test
    void exitsOutside() throws Exception {
        System.exit(start("exits"));
    }
}
