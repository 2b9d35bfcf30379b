package dev.heddle.jvm.files;

import dev.heddle.harness.random.Mix64;
import dev.heddle.harness.random.Rng;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The changes of a file system that have not reached the disk. Changes of names reach it in their order, as in a
 * journal. The data of each file reaches it independently.
 */
final class WriteBack {
    /** The age at which a change is on the disk although nobody has forced it. Linux needs about half this time. */
    private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(60);

    /**
     * A change of names.
     *
     * @param concerned the file and its directories; forcing any of them makes the change durable
     */
    private record NameChange(long nanos, List<Inode> concerned, Runnable undo) {}

    private final LongSupplier clock;
    private final Deque<NameChange> journal = new ArrayDeque<>();

    /** The files with unforced data by their numbers, the oldest change first. */
    private final Map<Long, DirtyFile> dirty = new LinkedHashMap<>();

    private record DirtyFile(long sinceNanos, FileContent content) {}

    WriteBack(LongSupplier clock) {
        this.clock = clock;
    }

    void namesChanged(List<Inode> concerned, Runnable undo) {
        expire();
        journal.add(new NameChange(clock.getAsLong(), concerned, undo));
    }

    /** Called before the bytes of a file change. */
    void beforeChange(RegularFile file) {
        expire();
        dirty.computeIfAbsent(file.number, number -> new DirtyFile(clock.getAsLong(), file.content()));
    }

    /** Makes the data of a file durable, and all changes of names up to the last one that concerns it. */
    void force(Inode inode) {
        while (journal.stream().anyMatch(change -> change.concerned.contains(inode))) {
            NameChange oldest;
            do {
                oldest = journal.remove();
            } while (!oldest.concerned.contains(inode));
        }
        if (inode instanceof RegularFile file && dirty.containsKey(file.number)) {
            file.content().force();
            if (!file.content().isMappedForWriting()) {
                dirty.remove(file.number);
            }
        }
    }

    /** Writes old changes to the disk. Mapped files are left out, because the age of their changes is unknown. */
    private void expire() {
        long oldNanos = clock.getAsLong() - EXPIRY_NANOS;
        while (!journal.isEmpty() && journal.element().nanos < oldNanos) {
            journal.remove();
        }
        for (Iterator<DirtyFile> files = dirty.values().iterator(); files.hasNext();) {
            DirtyFile file = files.next();
            if (file.sinceNanos >= oldNanos) {
                return;
            } else if (!file.content.isMappedForWriting()) {
                file.content.force();
                files.remove();
            }
        }
    }

    /** Loses some of the changes. */
    void losePower(long seed) {
        expire();
        Rng rng = new Rng(seed);
        for (int lost = rng.chance(0.5) ? 0 : rng.nextInt(journal.size() + 1); lost > 0; lost--) {
            journal.removeLast().undo.run();
        }
        journal.clear();
        dirty.forEach((number, file) -> file.content.losePower(new Rng(Mix64.mix(seed, number))));
        dirty.clear();
    }
}
