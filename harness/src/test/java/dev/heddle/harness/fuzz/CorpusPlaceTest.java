package dev.heddle.harness.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saving to the corpus never overwrites a schedule. */
class CorpusPlaceTest {
    @TempDir
    private Path corpus;

    private CorpusPlace place(String text) throws IOException {
        return CorpusPlace.of(corpus, "a", text);
    }

    @Test
    void nameCollisionAddsANumber() throws IOException {
        assertEquals(new CorpusPlace(corpus.resolve("a.schedule"), false), place("one"));
        Files.writeString(corpus.resolve("a.schedule"), "one");
        Files.createDirectory(corpus.resolve("a-2.schedule"));
        assertEquals(new CorpusPlace(corpus.resolve("a-3.schedule"), false), place("two"));
    }

    @Test
    void identicalScheduleIsSavedOnce() throws IOException {
        Files.writeString(corpus.resolve("a.schedule"), "one");
        Files.writeString(corpus.resolve("a-2.schedule"), "two");
        assertEquals(new CorpusPlace(corpus.resolve("a.schedule"), true), place("one"));
        assertEquals(new CorpusPlace(corpus.resolve("a-2.schedule"), true), place("two"));
    }

    @Test
    void everyNameIsFreeWithoutACorpus() throws IOException {
        Path none = corpus.resolve("none");
        assertEquals(new CorpusPlace(none.resolve("a.schedule"), false), CorpusPlace.of(none, "a", "one"));
    }

    @Test
    void findIsNamedAfterItsViolation() {
        assertEquals("Inner-no-lost-update-7", CorpusPlace.name("com.example.Outer$Inner", "no-lost-update", 7));
    }
}
