package dev.heddle.system.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.system.journal.Database.Holder;
import dev.heddle.system.journal.StoredEvent.EventHeader;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DatabaseTest {
    private static final Holder FIRST = new Holder("first", "n1", 100);
    private static final Holder SECOND = new Holder("second", "n2", 100);

    private final Database database = new Database();

    private void append(long sequenceNr, long millis) {
        database.append(new StoredEvent("cart", new EventHeader("cart", sequenceNr, "", "", null), null, Set.of(),
                millis));
    }

    @Test
    void aLeaseOutlivesItsCrashedHolderUntilTheTimeout() {
        assertTrue(database.acquire("lock", FIRST, 0));
        assertFalse(database.acquire("lock", SECOND, 1_000));
        database.crashed("n1", 1_000);
        assertFalse(database.acquire("lock", SECOND, 1_099));
        assertTrue(database.acquire("lock", SECOND, 1_100));
    }

    @Test
    void onlyTheHolderReleasesALease() {
        database.acquire("lock", FIRST, 0);
        assertFalse(database.release("lock", SECOND));
        assertTrue(database.release("lock", FIRST));
        assertTrue(database.acquire("lock", SECOND, 0));
    }

    @Test
    void timestampsIncreaseEvenIfAClockGoesBack() {
        append(1, 7);
        append(2, 5);
        assertTrue(database.timestampAt(2).isAfter(database.timestampAt(1)));
    }

    @Test
    void aDeletedEventKeepsItsOffsetAndItsSequenceNumber() {
        append(1, 0);
        database.entity("cart").events.clear();
        assertNull(database.eventAt(1));
        assertEquals(1, database.lastOffset());
        assertEquals(1, database.entity("cart").highestSequenceNr);
    }
}
