package dev.heddle.examples.commit;

import dev.heddle.api.experimental.Disk;
import java.util.List;

/** The {@code no-sync} bug: a journal that writes entries without syncing them. */
record UnsyncedJournal(Disk disk) implements Journal {
    @Override
    public void force(Entry entry) {
        disk.write(entry);
    }

    @Override
    public List<Entry> entries() {
        return new DiskJournal(disk).entries();
    }
}
