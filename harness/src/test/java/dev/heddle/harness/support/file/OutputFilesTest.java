package dev.heddle.harness.support.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputFilesTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"mine", "<!doctype html>\n<title>Heddle report</title>", "{\"outcome\":\"passed\"}",
        "# Notes\n" + OutputFiles.COMMENT})
    void aFileOfTheUserIsNeitherDeletedNorReplaced(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("index.html"), text);

        OutputFiles.deleteSummaries(directory);
        assertThrows(IOException.class, () -> OutputFiles.write(file, OutputFiles.COMMENT));

        assertEquals(text, Files.readString(file));
    }

    @ParameterizedTest
    @ValueSource(strings = {OutputFiles.COMMENT, "<!doctype html>\n" + OutputFiles.COMMENT, "{\"heddleResult\":4"})
    void aFileOfHeddleIsReplacedAndDeleted(String text) throws IOException {
        Path file = OutputFiles.write(directory.resolve("result"), text);

        assertEquals(text + " again", Files.readString(OutputFiles.write(file, text + " again")));
        OutputFiles.deleteSummaries(directory);

        assertFalse(Files.exists(file));
    }

    @Test
    void aLinkIsNotWrittenThrough() throws IOException {
        Path target = Files.writeString(directory.resolve("target"), OutputFiles.COMMENT);
        Path link = Files.createSymbolicLink(directory.resolve("summary.md"), target);

        assertThrows(IOException.class, () -> OutputFiles.write(link, "other"));
        assertEquals(OutputFiles.COMMENT, Files.readString(target));
    }
}
