package dev.heddle.report.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.log.Note;
import java.util.List;
import org.junit.jupiter.api.Test;

class VariablesTest {
    private final Variables variables = new Variables();

    private Note shared(String id, String process) {
        Note read = new Note(Note.Kind.READ, Clause.of("reads %s", Clause.variable("users")), id, Note.Site.NONE);
        variables.add(read, 1, "one thread", process);
        variables.add(read, 2, "another", process);
        return read;
    }

    @Test
    void variablesWithOneNameAreNumberedWithinTheirProcess() {
        List<Note> reads = List.of(shared("a", "n1"), shared("b", "n2"), shared("c", "n1"));
        assertEquals(List.of("reads users#1", "reads users", "reads users#2"),
                reads.stream().map(read -> variables.distinguished(read).clause().words()).toList());
    }
}
