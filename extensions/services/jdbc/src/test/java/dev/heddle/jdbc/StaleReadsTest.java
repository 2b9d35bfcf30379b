package dev.heddle.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class StaleReadsTest {
    /** Returns the notes of a session that runs a query, and writes after another session has written. */
    private static List<String> notes(String query, Consumer<StaleReads.Reader> endOfOther) {
        StepNotes notes = new StepNotes();
        notes.begin(true, "");
        StaleReads database = new StaleReads();
        StaleReads.Reader one = database.open("one", notes);
        StaleReads.Reader other = database.open("other", notes);
        one.ran(query, false, Clause.of("the query"), Note.Site.NONE);
        other.ran("UPDATE account SET balance = 1", true, Clause.NONE, Note.Site.NONE);
        endOfOther.accept(other);
        one.ran("UPDATE account SET balance = 1", true, Clause.NONE, Note.Site.NONE);
        one.committed();
        List<String> taken = notes.take().stream().map(note -> note.clause().words()).toList();
        notes.begin(false, "");
        return taken;
    }

    @Test
    void aCommitBetweenAReadAndAWriteIsNotedOnce() {
        assertEquals(List.of("had run the query before other committed a write to account"),
                notes("SELECT * FROM account", StaleReads.Reader::committed));
    }

    @Test
    void aSnapshotHidesLaterCommitsUntilItsTransactionEnds() {
        StepNotes notes = new StepNotes();
        notes.begin(true, "");
        StaleReads database = new StaleReads();
        StaleReads.Reader one = database.open("one", notes);
        StaleReads.Reader other = database.open("other", notes);
        one.takeSnapshot();
        other.ran("DELETE FROM members", true, Clause.NONE, Note.Site.NONE);
        other.committed();
        for (int transaction = 0; transaction < 2; transaction++) {
            one.takeSnapshot();
            one.ran("SELECT * FROM members", false, Clause.NONE, Note.Site.NONE);
            one.committed();
        }
        List<String> taken = notes.take().stream().map(note -> note.clause().words()).toList();
        notes.begin(false, "");
        assertEquals(List.of("uses a snapshot from before other committed a write to members"), taken);
    }

    @Test
    void rollbacksOtherTablesAndLockedRowsAreIgnored() {
        assertEquals(List.of(), notes("SELECT * FROM account", StaleReads.Reader::forgetTransaction));
        assertEquals(List.of(), notes("SELECT * FROM rates", StaleReads.Reader::committed));
        assertEquals(List.of(), notes("SELECT * FROM account FOR UPDATE", StaleReads.Reader::committed));
    }
}
