package dev.heddle.harness.support.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClauseTest {
    private final Clause lost = Clause.of("%s was lost %s", Clause.subject("o7"), Clause.of("on its way to %s", "n1"));

    @Test
    void keepsValuesApartFromWords() {
        assertEquals("o7 was lost on its way to n1", lost.words());
        assertEquals(List.of("o7", "n1"), lost.values());
        assertEquals(List.of("o7"), lost.subjects());
    }

    @Test
    void renamesOnlyItsSubjects() {
        assertEquals("<o7> was lost on its way to n1", lost.words(subject -> "<" + subject + ">"));
    }

    @Test
    void doesNotTakeAValueForATemplate() {
        assertEquals("sends 5%s to n1", Clause.send("5%s", "n1").words());
    }

    @Test
    void masksASecretWhoseKeyIsAnotherValue() {
        assertFalse(Clause.of("reads %s=%s", "password", "hunter2-x9").words().contains("hunter2"));
    }

    @Test
    void mergesOnlyTheReceiversOfOneMessage() {
        assertEquals("sends Ping to n1, n2", Clause.send("Ping", "n1").mergedWith(Clause.send("Ping", "n2")).words());
        assertNull(Clause.send("Ping", "n1").mergedWith(Clause.send("Pong", "n2")));
        assertNull(lost.mergedWith(lost));
    }
}
