package dev.heddle.extensions.trials.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.harness.world.host.AppVersion;
import dev.heddle.system.journal.Database;
import dev.heddle.system.journal.StoredEvent;
import dev.heddle.system.journal.StoredObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredPayloadsTest {
    private static final int SERIALIZER = 33;

    private final StoredPayloads payloads = new StoredPayloads(this::deserialize);
    private final Database journal = new Database();
    private boolean isProcessUp = true;

    record Deposited(int cents) {}

    private Optional<Object> deserialize(StoredObject.Serialized stored) {
        if (!isProcessUp || stored.serializer() != SERIALIZER || !stored.manifest().equals("v1")) {
            return Optional.empty();
        }
        return Optional.of(new Deposited(stored.bytes()[0]));
    }

    private static StoredObject deposit(int cents) {
        return new StoredObject.Serialized(SERIALIZER, "v1", new byte[] {(byte) cents}, AppVersion.ONLY);
    }

    private Fact factOf(StoredObject stored) {
        return payloads.ofStored("ann", stored).get(0);
    }

    private void append(String persistenceId, int cents) {
        var header = new StoredEvent.EventHeader(persistenceId, 1, "", "writer", null);
        journal.append(new StoredEvent(persistenceId, header, deposit(cents), Set.of(), 0));
    }

    @Test
    void anEventIsTheSameFactWhetherItWasSerializedOrNot() {
        assertEquals(Map.of("persistence_id", "\"ann\"", "cents", "5"), factOf(deposit(5)).fields());
        assertEquals(factOf(deposit(5)), factOf(new StoredObject.Unserialized(new Deposited(5), null)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"_ser_", "_serial_"})
    void aRowOfAJournalIsReadAsItsEventWithoutItsSequenceNumber(String infix) {
        Map<String, Object> row = Map.of("persistence_id", "ann", "sequence_number", 4, "event" + infix + "id",
                SERIALIZER, "event" + infix + "manifest", "v1", "event_payload", "\\x05");
        assertEquals(List.of(factOf(deposit(5))), payloads.ofRow("event_journal", row, Set.of()));
    }

    @Test
    void anyOtherRowKeepsAllItsColumns() {
        Fact row = payloads.ofRow("outbox", Map.of("id", 1, "event_payload", "\\x05"), Set.of("id")).get(0);
        assertEquals(new FactSource(FactSource.SourceKind.ROW, "outbox"), row.source());
        assertEquals(Set.of("id", "event_payload"), row.fields().keySet());
        assertEquals(Set.of("id"), row.generated());
    }

    @Test
    void anEventThatWasReadOnceStaysReadableWhileAllProcessesAreDown() {
        Fact before = factOf(deposit(5));
        isProcessUp = false;
        assertEquals(before, factOf(deposit(5)));
        assertEquals("\"06\"", factOf(deposit(6)).fields().get("value"));

        isProcessUp = true;
        assertEquals("6", factOf(deposit(6)).fields().get("cents"));
    }

    @Test
    void theJournalListsItsEventsAndStatesByTheirIds() {
        append("bob", 2);
        append("ann", 1);
        journal.entity("cid").state = deposit(3);
        assertEquals(List.of("1", "2", "3"),
                new JournalContents(journal).facts(payloads).stream().map(fact -> fact.fields().get("cents")).toList());
    }

    @Test
    void aJournalCannotBeRestoredOnceItHasAnEvent() {
        BooleanSupplier restore = new JournalContents(journal).checkpoint().orElseThrow();
        assertTrue(restore.getAsBoolean());

        append("ann", 1);
        assertFalse(restore.getAsBoolean());
    }
}
