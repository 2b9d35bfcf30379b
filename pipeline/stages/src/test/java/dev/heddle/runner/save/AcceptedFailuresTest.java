package dev.heddle.runner.save;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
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

    @Test
    void aPrintedLineAcceptsItsFindingOnlyForItsSubject(@TempDir Path directory) throws IOException {
        String signature = "atomicity GET /a//b: \"C:\\u\") // differs";
        AcceptingLine line = new AcceptingLine("ShopSpec#it sells // all", signature);
        Path file = Files.writeString(directory.resolve(AcceptedFailures.FILE_NAME),
                "Shop#sells\n" + "      " + line + " \r\n" + "  fails with in-stock\n");
        AcceptedFailures accepted = AcceptedFailures.read(file, false);

        assertEquals(Set.of(signature), accepted.signatures(line.subject()));
        assertEquals(Set.of("in-stock"), accepted.signatures("Shop#sells"));
    }

    @Test
    void aLineWithoutItsSubjectIsRefused(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve(AcceptedFailures.FILE_NAME), "\n.accepts(\"in-stock\")\n");

        assertEquals(file + ":2: expected .accepts(\"SIGNATURE\") // NAME; copy the whole line that Heddle has printed",
                assertThrows(UsageException.class, () -> AcceptedFailures.read(file, false)).getMessage());
    }

    @Test
    void aLineThatWouldAcceptNothingIsRefused(@TempDir Path directory) throws IOException {
        Path file = directory.resolve(AcceptedFailures.FILE_NAME);
        Map<String, String> refusals = Map.of(
                "\n  fails with in-stock\n", ":2: this failure belongs to no test or scenario",
                "Shop\n  fail with in-stock\n", ":2: expected 'fails with SIGNATURE', but found 'fail with in-stock'",
                "Shop\n  sold-once\n  fails with a\n", ":2: expected 'fails with SIGNATURE', but found 'sold-once'",
                "Shop\n  atomicity # why\n", ":2: expected 'fails with SIGNATURE', but found 'atomicity # why'",
                "Shop\nheddle-schedule 1\n", ":2: this schedule belongs to no test");
        for (Map.Entry<String, String> refusal : refusals.entrySet()) {
            Files.writeString(file, refusal.getKey());
            String message = assertThrows(UsageException.class, () -> AcceptedFailures.read(file, false)).getMessage();
            assertTrue(message.startsWith(file + refusal.getValue()), message);
        }
    }

    @Test
    void theNameOfAClassOrATestMayBeIndented(@TempDir Path directory) throws IOException {
        for (String name : Set.of("com.example.Bank", "Bank#it pays", AcceptedFailures.ALL_TESTS)) {
            Path file = Files.writeString(directory.resolve("list.txt"), "Shop\n " + name + "\n  fails with a\n");
            assertEquals(Set.of("a"), AcceptedFailures.read(file, false).signatures(name));
        }
    }
}
