package dev.heddle.system.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.system.journal.Leases.Grant;
import dev.heddle.system.journal.StoredEvent.EventHeader;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DatabaseTest {
    private final Database database = new Database();

    private void append(long sequenceNr, long millis) {
        database.append(new StoredEvent("cart", new EventHeader("cart", sequenceNr, "", "", null), null, Set.of(),
                millis));
    }

    private static Grant grant(String owner, long expiresMillis) {
        return new Grant(owner, expiresMillis, 0, () -> true);
    }

    @Test
    void aLeaseThatIsNotRenewedGoesToAnotherOwner() {
        Leases leases = database.leases();
        assertTrue(leases.tryAcquire("lock", grant("first", 100), 0));
        assertTrue(leases.tryRenew("lock", grant("first", 150)));
        assertFalse(leases.tryAcquire("lock", grant("second", 250), 150));
        assertTrue(leases.tryAcquire("lock", grant("second", 251), 151));
        assertFalse(leases.tryRenew("lock", grant("first", 252)));
    }

    @Test
    void aLeaseThatNobodyHoldsIsAbandonedUntilItExpires() {
        database.leases().tryAcquire("lock", new Grant("first", 1, 1_000, () -> false), 0);
        assertTrue(database.leases().hasAbandoned(999));
        assertFalse(database.leases().hasAbandoned(1_000));
    }

    @Test
    void anUpdateOfALeaseNeedsItsLatestVersion() {
        Leases leases = database.leases();
        assertTrue(leases.tryUpdate("lock", 0, grant("first", 100), 7));
        assertFalse(leases.tryUpdate("lock", 0, grant("second", 100), 8));
        assertEquals(new Leases.Resource("first", 1, 7), leases.read("lock"));
        assertTrue(leases.isHeld("lock"));
        assertTrue(leases.tryUpdate("lock", 1, grant("", 100), 9));
        assertFalse(leases.isHeld("lock"));
    }

    @Test
    void onlyTheOwnerReleasesALease() {
        Leases leases = database.leases();
        leases.tryAcquire("lock", grant("first", 100), 0);
        leases.release("lock", "second");
        assertFalse(leases.tryAcquire("lock", grant("second", 100), 0));
        leases.release("lock", "first");
        assertTrue(leases.tryAcquire("lock", grant("second", 100), 0));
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
