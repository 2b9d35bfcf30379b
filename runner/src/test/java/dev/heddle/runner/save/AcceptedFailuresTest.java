package dev.heddle.runner.save;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AcceptedFailuresTest {
    @Test
    void keepsAllSignaturesOfANameThatIsListedTwice(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve(AcceptedFailures.FILE_NAME), """
                Shop#sells
                  fails with in-stock

                Shop#sells
                  fails with paid-once
                """);
        assertEquals(Set.of("in-stock", "paid-once"), AcceptedFailures.read(file, false).signatures("Shop#sells"));
    }
}
