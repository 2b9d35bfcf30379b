package dev.heddle.report.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.run.trace.NodeChange.FieldChange;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.log.Note;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeWordsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | 2 | changes x from 1 to 2
            | [job] | sets x to [job]
            [] | [job] | adds job to x
            [a, b{c, d}] | [a] | removes b{c, d} from x
            {1=[a]} | {1=[a, b]} | changes 1=[a] to 1=[a, b] in x
            {1=[a]} | {} | no longer has 1=[a] in x
            [a, b] | [b, a] | reorders x
            [n1 Up, n2 Up] | [n1 Up, n2 Leaving] | replaces n2 Up with n2 Leaving in x
            """)
    void namesOnlyWhatDiffers(String before, String after, String words) {
        assertEquals(words,
                ChangeWords.note(new FieldChange("x", before, after), field -> {}, List.of()).clause().words());
    }

    @ParameterizedTest
    @CsvSource({"ann, Desk.java:7", "bob, ''"})
    void aChangeHasTheLineOfACallOnlyIfTheKeyFits(String key, String location) {
        Note put = new Note(Note.Kind.WRITE, Clause.of(Clause.Type.CALL, "calls %s(%s) on %s", "put", key, "copy"),
                "copy#1", new Note.Site("Desk.java:7", ""));
        assertEquals(location,
                ChangeWords.note(new FieldChange("x", "{}", "{ann=1}"), field -> {}, List.of(put)).location());
    }
}
