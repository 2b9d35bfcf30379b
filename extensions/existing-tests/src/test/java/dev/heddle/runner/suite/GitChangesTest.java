package dev.heddle.runner.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.heddle.runner.UsageException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class GitChangesTest {
    private static final String SOURCE = """
            class Cart {
                volatile int total;
                void add() {
                    lock();
                    total++;
                    unlock();
                }
                void clear() {
                    total = 0;
                }
                static final int LIMIT = 3;
            }
            """;

    @TempDir
    private Path repository;

    @BeforeEach
    void commitTheSource() throws Exception {
        Files.createDirectories(repository.resolve("src/main/resources"));
        Files.writeString(repository.resolve("src/Cart.java"), SOURCE);
        git("init");
        git("add .");
        git("-c user.name=test -c user.email=test@example.com -c commit.gpgSign=false commit -m first");
    }

    private void git(String arguments) throws Exception {
        ProcessBuilder git = new ProcessBuilder(("git " + arguments).split(" ")).directory(repository.toFile());
        assertEquals(0, git.start().waitFor());
    }

    private GitChanges changes() {
        return new GitChanges(repository.resolve("src"), "HEAD");
    }

    private Set<Integer> afterReplacing(String old, String replacement, Integer... executable) throws Exception {
        Files.writeString(repository.resolve("src/Cart.java"), SOURCE.replace(old, replacement));
        return changes().lines().among("Cart.java", new TreeSet<>(Set.of(executable)));
    }

    @Test
    void anEditCountsForItsLine() throws Exception {
        assertEquals(Set.of(5), afterReplacing("total++", "total--", 4, 5, 6, 9));
        assertEquals(Optional.empty(), changes().affectingAnyTest());
    }

    @Test
    void aDeletionCountsForItsNeighbors() throws Exception {
        assertEquals(Set.of(4, 5), afterReplacing("        total++;\n", "", 4, 5, 8));
    }

    @Test
    void aDeclarationCountsForItsFile() throws Exception {
        assertEquals(Set.of(4, 5, 6, 9), afterReplacing("volatile ", "", 4, 5, 6, 9));
    }

    @Test
    void aCommentDoesNotCount() throws Exception {
        assertEquals(Set.of(), afterReplacing("class", "/** A cart. */\nclass", 5, 6, 7, 10));
    }

    @Test
    void codeMayBeginWithAStar() throws Exception {
        assertEquals(Set.of(6), afterReplacing("        unlock", "            * 2;\n        unlock", 4, 5, 6, 7));
    }

    @Test
    void aConstantMayAffectAnyTest() throws Exception {
        afterReplacing("LIMIT = 3", "LIMIT = 4");
        assertEquals(Optional.of("src/Cart.java"), changes().affectingAnyTest());
    }

    @Test
    void newFilesCountBeforeTheyAreAdded() throws Exception {
        Files.writeString(repository.resolve("Order.kt"), "");
        Files.writeString(repository.resolve("src/main/resources/application.conf"), "");

        assertEquals(Set.of(70), changes().lines().among("Order.kt", new TreeSet<>(Set.of(70))));
        assertEquals(Optional.of("src/main/resources/application.conf"), changes().affectingAnyTest());
    }

    @Test
    void anUnknownRefIsAMistake() {
        assertThrows(UsageException.class, () -> new GitChanges(repository, "mian"));
        assertThrows(UsageException.class, () -> new GitChanges(repository, "--independent"));
    }
}
