package dev.heddle.jvm.files;

import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.Rng;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The file system changes that have not reached the disk. Name changes reach it in order, as in a
 * journal. Each file's data reaches it independently.
 */
final class WriteBack {
    /** The age at which a change reaches the disk without being forced. Linux takes about half as long. */
    private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(60);

    /**
     * A change to directory entries.
     *
     * @param concerned the file and its directories; forcing any of them makes the change durable
     * @param from the name that was removed, with its former file, or null
     * @param to the name that was added, with its former file, or null
     */
    private record NameChange(long nanos, List<Inode> concerned, Location from, Location to) {
        /** Undoes the change, and records the loss under the file's paths. */
        void undo(Map<String, String> losses) {
            for (Location location : Stream.of(from, to).filter(Objects::nonNull).toList()) {
                location.directory().set(location.name(), location.inode());
            }
            if (from == null) {
                losses.put(path(to), "its creation");
            } else {
                losses.put(path(from), to == null ? "its deletion" : "its rename to " + path(to));
            }
        }

        private static String path(Location location) {
            return SimulatedFileSystem.shown(location.directory().pathOf(location.name()));
        }
    }

    private final LongSupplier clock;
    private final Deque<NameChange> journal = new ArrayDeque<>();

    /** The files with unforced data, by inode number, oldest change first. */
    private final Map<Long, DirtyFile> dirty = new LinkedHashMap<>();

    private record DirtyFile(long sinceNanos, RegularFile file) {
        FileContent content() {
            return file.content();
        }
    }

    WriteBack(LongSupplier clock) {
        this.clock = clock;
    }

    void namesChanged(List<Inode> concerned, Location from, Location to) {
        expire();
        journal.add(new NameChange(clock.getAsLong(), concerned, from, to));
    }

    /** Called before the bytes of a file change. */
    void beforeChange(RegularFile file) {
        expire();
        dirty.computeIfAbsent(file.number, number -> new DirtyFile(clock.getAsLong(), file));
    }

    /** Makes a range of a file durable, along with all name changes up to the last one that affects the file. */
    void force(Inode inode, PageRange range) {
        while (journal.stream().anyMatch(change -> change.concerned.contains(inode))) {
            NameChange oldest;
            do {
                oldest = journal.remove();
            } while (!oldest.concerned.contains(inode));
        }
        if (inode instanceof RegularFile file && dirty.containsKey(file.number)) {
            file.content().force(range);
            forgetIfClean(file);
        }
    }

    /** Returns true if a failed sync of a file could lose data. */
    boolean hasUnforcedData(Inode inode) {
        return inode instanceof RegularFile && dirty.containsKey(inode.number);
    }

    /** Discards the data that a sync of a range has failed to write. Returns true if there may have been any. */
    boolean failToForce(RegularFile file, PageRange range) {
        expire();
        if (!hasUnforcedData(file)) {
            return false;
        }
        file.content().failToForce(range);
        forgetIfClean(file);
        return true;
    }

    private void forgetIfClean(RegularFile file) {
        if (!file.content().mayHaveUnforcedPages()) {
            dirty.remove(file.number);
        }
    }

    /** Writes old changes to the disk. Mapped files are skipped, because the age of their changes is unknown. */
    private void expire() {
        long oldNanos = clock.getAsLong() - EXPIRY_NANOS;
        while (!journal.isEmpty() && journal.element().nanos < oldNanos) {
            journal.remove();
        }
        for (Iterator<DirtyFile> files = dirty.values().iterator(); files.hasNext();) {
            DirtyFile file = files.next();
            if (file.sinceNanos >= oldNanos) {
                return;
            } else if (!file.content().isMappedForWriting()) {
                file.content().force();
                files.remove();
            }
        }
    }

    /**
     * Simulates a power loss by discarding some of the changes. Returns a line for each affected file, sorted by path.
     */
    List<String> losePower(long seed) {
        expire();
        Rng rng = new Rng(seed);
        int lostNames = rng.chance(0.5) ? 0 : rng.nextInt(journal.size() + 1);
        return lose(lostNames, file -> file.content().losePower(new Rng(Mix64.mix(seed, file.number))));
    }

    /**
     * Simulates the worst power loss, which discards all unforced data. It undoes the name changes too, except those up
     * to the last one of a file with such data: a file that has replaced another and is then empty does more harm.
     */
    List<String> loseAll() {
        expire();
        int lostNames = 0;
        for (NameChange change : journal) {
            boolean namesDirtyFile = dirty.values().stream().anyMatch(one -> change.concerned.contains(one.file));
            lostNames = namesDirtyFile ? 0 : lostNames + 1;
        }
        return lose(lostNames, file -> file.content().loseUnforced());
    }

    /** @param dataLoss discards some of a file's data, and returns true if that has changed the file */
    private List<String> lose(int lostNames, Predicate<RegularFile> dataLoss) {
        Map<String, String> losses = new TreeMap<>();
        for (int lost = 0; lost < lostNames; lost++) {
            journal.removeLast().undo(losses);
        }
        journal.clear();
        dirty.values().forEach(one -> loseData(one.file, dataLoss, losses));
        dirty.clear();
        return losses.entrySet().stream().map(loss -> loss.getKey() + " lost " + loss.getValue()).toList();
    }

    private static void loseData(RegularFile file, Predicate<RegularFile> dataLoss, Map<String, String> losses) {
        long before = file.size();
        boolean hasChanged = dataLoss.test(file);
        if (hasChanged && file.links > 0) {
            String size = file.size() == before ? "" : " (size " + file.size() + " instead of " + before + ")";
            losses.merge(SimulatedFileSystem.shown(file.path()), "unsynced writes" + size,
                    (name, data) -> name + " and " + data);
        }
    }
}
