package dev.heddle.report.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.log.Note;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EffectWordsTest {
    private static List<List<String>> keptValues(String template) {
        List<Note> changes = IntStream.range(0, 20).mapToObj(n -> Clause.of(Clause.Type.CHANGE, template, "field" + n))
                .map(clause -> new Note(Note.Kind.CHANGE, clause, "", Note.Site.NONE)).toList();
        return EffectWords.kept(changes).stream().map(note -> note.clause().values()).toList();
    }

    @Test
    void consecutiveRepeatsOfAnActionAreCounted() {
        Note force = new Note(Note.Kind.ACTION, Clause.of("forces data"), "", Note.Site.NONE);
        Note rename = new Note(Note.Kind.ACTION, Clause.of("renames a to b"), "", Note.Site.NONE);
        assertEquals(List.of("forces data (2 times)", "renames a to b", "forces data"),
                EffectWords.kept(List.of(force, force, rename, force)).stream().map(EffectWords::words).toList());
    }

    @Test
    void aFileIsNamedEvenIfItsNameEndsWithThatOfTheSentence() {
        Note save = new Note(Note.Kind.ACTION, Clause.of("saves"), "", new Note.Site("ClassicCart.java:45", ""));
        assertEquals("cart saves (ClassicCart.java:45)", EffectWords.join("cart", "", List.of(save), "Cart.java:22"));
    }

    @Test
    void theWordingDoesNotDecideWhichEffectsAreKept() {
        assertEquals(keptValues("changes %s"), keptValues("really ".repeat(20) + "changes %s"));
    }
}
