package dev.heddle.examples.commit;

import dev.heddle.api.experimental.Disk;
import java.util.List;

/** A journal on the simulated disk of a node. */
record DiskJournal(Disk disk) implements Journal {
    @Override
    public void force(Entry entry) {
        disk.write(entry);
        disk.sync();
    }

    @Override
    public List<Entry> entries() {
        return disk.records().stream().map(Entry.class::cast).toList();
    }
}
