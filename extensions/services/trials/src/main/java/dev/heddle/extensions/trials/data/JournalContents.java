package dev.heddle.extensions.trials.data;

import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.system.journal.Database;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The events and the durable states in the simulated journal. */
public record JournalContents(Database journal) implements OutcomeSource {
    @Override
    public List<Fact> facts(StoredPayloads payloads) {
        List<Fact> facts = new ArrayList<>();
        journal.forEachPayload((persistenceId, stored) -> facts.addAll(payloads.ofStored(persistenceId, stored)));
        return facts;
    }

    /** Works only while the journal is empty, since persistent actors would keep their state. */
    @Override
    public Optional<BooleanSupplier> checkpoint() {
        return Optional.of(this::isEmpty);
    }

    private boolean isEmpty() {
        List<String> stored = new ArrayList<>();
        journal.forEachPayload((persistenceId, payload) -> stored.add(persistenceId));
        return stored.isEmpty();
    }
}
