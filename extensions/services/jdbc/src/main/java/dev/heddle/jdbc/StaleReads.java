package dev.heddle.jdbc;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The queries on one database whose results may be out of date when their session writes. It compares tables, not rows,
 * so its notes state only the order of a query and a commit.
 */
public final class StaleReads {
    private static final Pattern WRITE = Pattern.compile("insert|update|delete|merge");
    private static final Pattern LOCKING = Pattern.compile("(?i)\\bfor\\s+(no key update|update|share)\\b");

    /** The last commit that wrote to each table. */
    private final Map<String, TableCommit> commits = new HashMap<>();

    private record TableCommit(Reader session, int number) {}

    /** @param seen the last commit to the table before the query, or null */
    private record TableRead(String table, TableCommit seen, Clause query, Note.Site site) {}

    /** @param name the session's name in the notes of other sessions */
    public Reader open(String name, StepNotes notes) {
        return new Reader(name, notes);
    }

    /** The reads and writes of one session. */
    public final class Reader {
        private final String name;
        private final StepNotes notes;
        private final List<TableRead> reads = new ArrayList<>();
        private final Set<String> written = new HashSet<>();
        /** The commits that the transaction sees, or null if each statement sees the latest ones. */
        private Map<String, TableCommit> snapshot;

        private Reader(String name, StepNotes notes) {
            this.name = name;
            this.notes = notes;
        }

        /** Called when a statement begins under snapshot isolation. Only a transaction's first call has an effect. */
        public void takeSnapshot() {
            if (snapshot == null) {
                snapshot = Map.copyOf(commits);
            }
        }

        /** Ends the snapshot. The next transaction may begin before the server reports the session as idle. */
        public void dropSnapshot() {
            snapshot = null;
        }

        /** Records a statement that has succeeded. */
        public void ran(String sql, boolean changedRows, Clause shown, Note.Site site) {
            String summary = SqlText.summary(sql);
            SqlText.table(sql).ifPresent(table -> {
                if (summary.startsWith("select")) {
                    reads.removeIf(read -> read.table.equals(table));
                    if (!LOCKING.matcher(sql).find()) {
                        read(new TableRead(table, commits.get(table), shown, site));
                    }
                } else if (changedRows && WRITE.matcher(summary).lookingAt()) {
                    written.add(table);
                    noteStaleReads();
                }
            });
        }

        private void read(TableRead read) {
            if (snapshot == null || Objects.equals(snapshot.get(read.table), read.seen)) {
                reads.add(read);
            } else {
                notes.add(Note.Kind.SETBACK, Clause.of("uses a snapshot from before %s committed a write to %s",
                        read.seen.session.name, read.table), Note.TABLE + read.table, read.site);
            }
        }

        /** Ends a transaction. If it only read, its last query is kept, because the next write may depend on it. */
        public void committed() {
            dropSnapshot();
            if (written.isEmpty()) {
                reads.subList(0, Math.max(0, reads.size() - 1)).clear();
                return;
            }
            noteStaleReads();
            written.forEach(table -> commits.compute(table,
                    (key, last) -> new TableCommit(this, last == null ? 1 : last.number + 1)));
            forgetTransaction();
        }

        /** Discards the reads and writes so far, as after a rollback. */
        public void forgetTransaction() {
            dropSnapshot();
            reads.clear();
            written.clear();
        }

        private void noteStaleReads() {
            for (TableRead read : List.copyOf(reads)) {
                TableCommit last = commits.get(read.table);
                if (!Objects.equals(last, read.seen)) {
                    reads.remove(read);
                    notes.add(Note.Kind.SETBACK, Clause.of("had run %s before %s committed a write to %s",
                            read.query, last.session.name, read.table), Note.TABLE + read.table, read.site);
                }
            }
        }
    }
}
