package dev.heddle.harness.support.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saving to the corpus never overwrites a schedule. */
class RegressionFileTest {
    @TempDir
    private Path corpus;

    private RegressionFile place(String text) throws IOException {
        return RegressionFile.of(corpus, "a", text);
    }

    @Test
    void nameCollisionAddsANumber() throws IOException {
        assertEquals(new RegressionFile(corpus.resolve("a.schedule"), false), place("one"));
        Files.writeString(corpus.resolve("a.schedule"), "one");
        Files.createDirectory(corpus.resolve("a-2.schedule"));
        assertEquals(new RegressionFile(corpus.resolve("a-3.schedule"), false), place("two"));
    }

    @Test
    void identicalScheduleIsSavedOnce() throws IOException {
        Files.writeString(corpus.resolve("a.schedule"), "one");
        Files.writeString(corpus.resolve("a-2.schedule"), "two");
        assertEquals(new RegressionFile(corpus.resolve("a.schedule"), true), place("one"));
        assertEquals(new RegressionFile(corpus.resolve("a-2.schedule"), true), place("two"));
    }

    @Test
    void everyNameIsFreeWithoutACorpus() throws IOException {
        Path none = corpus.resolve("none");
        assertEquals(new RegressionFile(none.resolve("a.schedule"), false), RegressionFile.of(none, "a", "one"));
    }

    @Test
    void findIsNamedAfterItsViolation() {
        assertEquals("Inner-no-lost-update-7", RegressionFile.name("com.example.Outer$Inner", "no-lost-update", 7));
    }
}
