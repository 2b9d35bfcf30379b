package dev.heddle.examples.commit;

import java.util.List;

/** The durable journal of a node. */
interface Journal {
    sealed interface Entry {
        String transaction();
    }

    /** A participant's yes vote. */
    record Prepared(String transaction) implements Entry {}

    /** The outcome of a transaction. */
    record Decided(String transaction, CommitOutcome outcome) implements Entry {}

    /** Writes an entry and makes it durable before returning. */
    void force(Entry entry);

    /** Returns all entries, oldest first. */
    List<Entry> entries();
}
