package dev.heddle.system.service;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The check that PostgreSQL adds to snapshot isolation at the level {@code SERIALIZABLE}. H2 lacks it, and so would
 * allow write skew.
 *
 * <p>A transaction misses another if both are concurrent, and it reads what the other writes. Each anomaly needs two
 * such misses in a row, whose last transaction commits first (Ports and Grittner, VLDB 2012). A statement counts as a
 * read of its whole tables, as it does in PostgreSQL if the planner scans them.
 */
final class SerializableTransactions {
    private final Map<RemoteSession, TableUse> open = new LinkedHashMap<>();
    private final List<TableUse> committed = new ArrayList<>();

    /** The tables that one transaction has used. */
    private static final class TableUse {
        final Set<String> read = new HashSet<>();
        final Set<String> written = new HashSet<>();
        /** The number of commits before the first statement. */
        final int snapshot;
        boolean missedCommit;

        TableUse(int snapshot) {
            this.snapshot = snapshot;
        }

        boolean misses(TableUse other) {
            return !Collections.disjoint(read, other.written);
        }
    }

    /** Records a statement of a serializable transaction. */
    void add(RemoteSession session, String sql) {
        TableUse use = open.computeIfAbsent(session, any -> new TableUse(committed.size()));
        use.read.addAll(SqlText.readNames(sql));
        use.written.addAll(SqlText.writtenTables(sql));
    }

    /** Records the commit of a session's transaction. Returns false if the transaction has to fail instead. */
    boolean commit(RemoteSession session) {
        TableUse own = open.remove(session);
        if (own == null) {
            return true;
        }
        List<TableUse> concurrent = committed.subList(own.snapshot, committed.size());
        boolean isMissed = Stream.concat(concurrent.stream(), open.values().stream()).anyMatch(use -> use.misses(own));
        if (concurrent.stream().anyMatch(use -> own.misses(use) && (isMissed || use.missedCommit))) {
            return false;
        }
        own.missedCommit = concurrent.stream().anyMatch(own::misses);
        committed.add(own);
        return true;
    }

    void forget(RemoteSession session) {
        open.remove(session);
    }

    void clear() {
        open.clear();
        committed.clear();
    }
}
