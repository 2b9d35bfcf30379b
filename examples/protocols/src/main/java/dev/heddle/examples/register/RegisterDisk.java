package dev.heddle.examples.register;

import dev.heddle.api.experimental.Disk;

/** Disk-backed storage for a replica's copy and start count. */
final class RegisterDisk implements RegisterStorage {
    /** A marker written each time the node starts. */
    private record Start() {}

    private final Disk disk;
    private final boolean syncs;

    /** @param syncs true if a copy is durable before other nodes learn of it */
    RegisterDisk(Disk disk, boolean syncs) {
        this.disk = disk;
        this.syncs = syncs;
        disk.write(new Start());
        disk.sync();
    }

    @Override
    public Copy load() {
        return disk.records().stream()
                .filter(Copy.class::isInstance)
                .map(Copy.class::cast)
                .reduce(Copy.FIRST, (before, last) -> last);
    }

    @Override
    public int starts() {
        return (int) disk.records().stream().filter(Start.class::isInstance).count();
    }

    @Override
    public void keep(Copy copy) {
        disk.write(copy);
        if (syncs) {
            disk.sync();
        }
    }
}
