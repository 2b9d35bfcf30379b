package dev.heddle.harness.world.disk;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.disk.DiskPoint.Operation;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The disk of one node: a journal of records, of which a prefix is synced.
 *
 * <p>A crash loses the unsynced tail and nothing else. Records are stored by reference, so they must be immutable.
 * Writes of a node that has crashed in the middle of a handler are ignored. An operation throws a {@link DiskException}
 * if a {@link DiskError} has been injected.
 */
public final class NodeDisk {
    /** The name of the write by which a program replaces a file atomically. */
    public static final String RENAME = "rename a file";

    private static final String WRITE_RECORD = "write a record";
    private static final String SYNC_DISK = "sync the disk";
    private static final String TRUNCATE_RECORDS = "truncate the records";

    private final ArrayList<Object> journal = new ArrayList<>();
    private final Set<DiskError> due = EnumSet.noneOf(DiskError.class);
    private final long[] completed = new long[Operation.values().length];
    /** The errors whose latest injection {@linkplain #faultPartway strikes partway}. */
    private final Set<DiskError> partway = EnumSet.noneOf(DiskError.class);
    private final SyncDelay syncDelay = new SyncDelay();
    private int synced;
    private int replacements;
    private boolean mounted;
    private boolean used;
    private boolean faulty;
    private boolean hasFiles;
    private @Nullable Operation crashOperation;
    private int operationsLeft;
    private long renames;
    /** The number of the rename that takes the place of the crash point, or 0. */
    private long fatalRename;
    private Runnable onCrash = () -> {};
    private Runnable onError = () -> {};
    private @Nullable Observer observer;

    /** The number of writes and syncs that succeed before an injected write error. */
    private int writesToSkip;

    /** A listener for writes and syncs. */
    public interface Observer {
        /** Called before an operation that a write error can hit. */
        void attemptsWrite(String name, boolean fails);

        /**
         * Called after an operation that has succeeded.
         *
         * @param name a short description, such as {@code rename a file}
         * @param canFailPartway true if an error that strikes partway would have changed the file
         */
        void completed(Operation operation, String name, boolean canFailPartway);
    }

    /** Sets the observer for the rest of the execution. */
    public void observe(Observer listener) {
        observer = listener;
    }

    /** Sets the code that runs each time an injected error makes an operation fail, in all executions. */
    public void onError(Runnable listener) {
        onError = listener;
    }

    /** Appends a record to the unsynced tail. */
    public void write(Object immutableRecord) {
        if (mounted) {
            failIf(failsWrite(WRITE_RECORD), "the write failed");
            journal.add(immutableRecord);
            done(Operation.WRITE, WRITE_RECORD);
        }
    }

    /** Makes everything written so far durable. */
    public void sync() {
        if (mounted) {
            failIf(failsWrite(SYNC_DISK), "the sync failed");
            synced = journal.size();
            done(Operation.SYNC, SYNC_DISK);
        }
    }

    /**
     * Keeps the leading records and deletes the rest. The deletion is immediately durable and counts as a write. Stores
     * use it to remove a {@link TornRecord}.
     */
    public void truncate(int kept) {
        if (mounted) {
            failIf(failsWrite(TRUNCATE_RECORDS), "the truncation failed");
            keep(kept);
            synced = Math.min(synced, kept);
            done(Operation.WRITE, TRUNCATE_RECORDS);
        }
    }

    /**
     * Returns a read-only live view of all records, oldest first, including unsynced ones. After a crash the last one
     * may be a {@link TornRecord}.
     */
    public List<Object> records() {
        if (mounted) {
            failIf(failsRead(), "the read failed");
        }
        return Collections.unmodifiableList(journal);
    }

    /** Returns the number of records, including unsynced ones. Never fails. */
    public int writtenCount() {
        return journal.size();
    }

    /** Returns the number of leading records that survive a crash. */
    public int syncedCount() {
        return synced;
    }

    /** Returns true if the node has read or written the disk in this execution. */
    public boolean wasUsed() {
        return used;
    }

    private static void failIf(boolean fails, String what) {
        if (fails) {
            StepNotes.note(Note.Kind.SETBACK, () -> Clause.of("gets a disk error (%s)", what));
            throw new DiskException(what);
        }
    }

    /** Called before a read. Returns true if an injected error makes it fail. */
    public boolean failsRead() {
        used = true;
        return reportIf(due.remove(DiskError.READ));
    }

    /** Called before a write that needs space. Returns true if it fails, because a fault has filled the disk. */
    public boolean failsForLackOfSpace() {
        return reportIf(due.contains(DiskError.FULL));
    }

    /** Returns true if an error is due in the form that {@linkplain #faultPartway strikes partway}. */
    public boolean isDuePartway(DiskError error) {
        return due.contains(error) && partway.contains(error);
    }

    /** Ends the fault that has filled the disk. */
    public void freeSpace() {
        due.remove(DiskError.FULL);
    }

    /** Records that an operation fails because of an error that has struck an earlier operation. */
    public void failsAfterEarlierError() {
        onError.run();
    }

    private boolean reportIf(boolean fails) {
        if (fails) {
            onError.run();
        }
        return fails;
    }

    /** Called before a write or a sync, with its name as in {@link #done}. Returns true if it fails. */
    public boolean failsWrite(String name) {
        used = true;
        boolean fails = due.contains(DiskError.WRITE) && writesToSkip == 0;
        if (fails) {
            due.remove(DiskError.WRITE);
        } else if (due.contains(DiskError.WRITE)) {
            writesToSkip--;
        }
        if (observer != null) {
            observer.attemptsWrite(name, fails);
        }
        return reportIf(fails);
    }

    /** Returns the delay of the syncs of files. A sync of records never waits. */
    public SyncDelay syncDelay() {
        return syncDelay;
    }

    /** Records that the node changes files. Unlike records, unsynced file changes are lost only on power loss. */
    public void changesFiles() {
        hasFiles = true;
    }

    /** Returns true if the node has changed files in this execution. */
    public boolean hasFiles() {
        return hasFiles;
    }

    /** Called after an operation. Throws a {@link ProcessEnded} if the node crashes at this point. */
    public void done(Operation operation, String name) {
        done(operation, name, false);
    }

    /** Like {@link #done(Operation, String)}, with the parameters of {@link Observer#completed}. */
    public void done(Operation operation, String name, boolean canFailPartway) {
        completed[operation.ordinal()]++;
        if (observer != null) {
            observer.completed(operation, name, canFailPartway);
        }
        if (name.equals(RENAME)) {
            renames++;
            operationsLeft = renames == fatalRename ? 1 : operationsLeft;
        }
        if (crashOperation != operation) {
            return;
        }
        operationsLeft--;
        if (operationsLeft == 0) {
            crashOperation = null;
            onCrash.run();
            throw new ProcessEnded();
        }
    }

    /** Returns a number that grows with each operation of a kind. */
    public long completed(Operation operation) {
        return completed[operation.ordinal()];
    }

    /** Returns a number that grows with each rename. */
    public long renames() {
        return renames;
    }

    private void keep(int count) {
        journal.subList(Math.min(count, journal.size()), journal.size()).clear();
    }

    // ---- called by the world ----

    /** Injects an error that happens once. */
    public void fault(DiskError error) {
        fault(error, 1);
    }

    /** @param write the position of the write or sync that a write error hits, where 1 is the next */
    public void fault(DiskError error, int write) {
        if (error == DiskError.WRITE) {
            writesToSkip = write - 1;
        }
        due.add(error);
        partway.remove(error);
        faulty = true;
    }

    /**
     * Like {@link #fault(DiskError, int)}, but a write to a file stores a prefix of its bytes, and a sync of a file
     * drops its pages. A full disk has space again after the first write that it has rejected. Operations on records
     * are atomic, and fail without any effect.
     */
    public void faultPartway(DiskError error, int write) {
        assert error.canStrikePartway() : "only a write error or a full disk can strike partway";
        fault(error, write);
        partway.add(error);
    }

    /** Returns true if an error has been injected in this execution. */
    public boolean isFaulty() {
        return faulty;
    }

    /** Removes all injected errors that have not happened yet. */
    public void clearErrors() {
        due.clear();
    }

    /** Returns true if an error has been injected and has not happened yet. */
    public boolean isDue(DiskError error) {
        return due.contains(error);
    }

    /**
     * Crashes the node at a point in the handler that is about to run.
     *
     * @param action called at the crash, to stop the node from having any further effect
     */
    public void crashAt(DiskPoint point, Runnable action) {
        crashOperation = point.operation();
        operationsLeft = point.count();
        onCrash = action;
    }

    /** Moves a crash point after a write to the rename with which {@link #renames} reaches a number. */
    public void moveCrashToRename(long number) {
        fatalRename = number;
    }

    /** Removes the crash point if it was not reached. */
    public void cancelCrash() {
        fatalRename = 0;
        crashOperation = null;
    }

    /** Allows a starting node to write. */
    public void mount() {
        mounted = true;
    }

    /**
     * Discards the unsynced tail, or only part of it if a torn write was injected, and ignores writes until the next
     * mount.
     *
     * @param draw a random number that decides how much of a torn tail survives
     */
    public void crash(long draw) {
        mounted = false;
        due.remove(DiskError.FULL);
        boolean tears = due.remove(DiskError.TORN);
        int tail = journal.size() - synced;
        assert tail >= 0 : "more records are synced than were written";
        if (tears && tail > 0) {
            keep(synced + 1 + (int) Long.remainderUnsigned(draw, tail));
            journal.set(journal.size() - 1, new TornRecord());
        } else {
            keep(synced);
        }
        synced = journal.size();
    }

    /** Replaces the disk of a node that is down with an empty one, which is not full. Other injected errors remain. */
    public void replace() {
        assert !mounted : "a disk is replaced under a running node";
        journal.clear();
        synced = 0;
        freeSpace();
        replacements++;
    }

    /** Returns the number of calls to {@link #replace} in this execution. Each of them discards the node's files. */
    public int replacements() {
        return replacements;
    }

    /** Deletes all records and injected errors, as before the first boot. */
    public void wipe() {
        mounted = false;
        used = false;
        faulty = false;
        hasFiles = false;
        observer = null;
        journal.clear();
        due.clear();
        syncDelay.wipe();
        replacements = 0;
        cancelCrash();
        synced = 0;
    }
}
