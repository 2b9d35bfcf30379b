package dev.heddle.edits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.edits.SurvivalTable.EditedReplay;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HarmlessEditTest {
    private static final String PROGRAM = """
            public class Sample {
                interface Termed { int term(); }

                record Vote(int term, String voter) implements Termed {
                    Vote { voter = voter.strip(); }

                    @Override
                    public String toString() { return "Vote{term=" + this.term + " voter=" + voter + "}"; }
                }

                private static String describe(Termed message) {
                    return message instanceof Vote(int term, String voter) ? voter + (term + message.term()) : "";
                }

                public static String run() {
                    java.util.function.BiFunction<Integer, String, Vote> create = Vote::new;
                    Vote vote = create.apply(2, " n1 ");
                    return describe(vote) + " " + vote.equals(new Vote(2, vote.voter())) + " " + vote;
                }
            }
            """;
    private static final String UNEDITED = "n14 true Vote{term=2 voter=n1}";

    @TempDir
    Path directory;

    @Test
    void editsOfFieldsChangeOnlyTheText() throws Exception {
        assertEquals("n14 true Vote{%s=2 %s=n1}".formatted(Renamer.newName("term"), Renamer.newName("voter")),
                resultAfter(HarmlessEdit.RENAME_FIELDS, true));
        assertEquals("n14 true Vote{traceId=none term=2 voter=n1}", resultAfter(HarmlessEdit.ADD_FIELD, true));
    }

    @Test
    void otherEditsKeepTheResult() throws Exception {
        assertEquals(UNEDITED, resultAfter(HarmlessEdit.MOVE_LINES, true));
        assertEquals(UNEDITED, resultAfter(HarmlessEdit.ADD_LOGGING, true));
        assertEquals(UNEDITED, resultAfter(HarmlessEdit.RENAME_METHODS, true));
    }

    @Test
    void programWithoutNodesIsNotChangedByEditsOfNodes() throws Exception {
        assertEquals(UNEDITED, resultAfter(HarmlessEdit.ADD_ACTOR, false));
        assertEquals(UNEDITED, resultAfter(HarmlessEdit.SLOW_START, false));
    }

    @Test
    void oneWrongPairInTwentyPassesUnlessItHidesTheBug() {
        assertTrue(passes(19, 14));
        assertFalse(passes(18, 14));
        assertFalse(passes(99, 0));
    }

    private static boolean passes(int rightPairs, int wrongCodeWithBug) {
        HarmlessEdit edit = HarmlessEdit.MOVE_LINES;
        List<EditedReplay> cells = new ArrayList<>(Collections.nCopies(rightPairs, new EditedReplay("a", edit, 10, 0)));
        cells.add(new EditedReplay("b", edit, wrongCodeWithBug, 0));
        return new SurvivalTable(List.of("a", "b"), List.of(edit), cells).passes();
    }

    private Object resultAfter(HarmlessEdit edit, boolean changes) throws Exception {
        List<Path> sources = List.of(Files.writeString(directory.resolve("Sample.java"), PROGRAM));
        EditedBuild build = new EditedBuild(directory, directory.resolve(edit.toString()));
        build.create(edit, sources, List.of());
        assertEquals(changes, build.hasChanged(sources));
        try (URLClassLoader loader = new URLClassLoader(new URL[] {build.classes().toUri().toURL()})) {
            return loader.loadClass("Sample").getMethod("run").invoke(null);
        }
    }
}
