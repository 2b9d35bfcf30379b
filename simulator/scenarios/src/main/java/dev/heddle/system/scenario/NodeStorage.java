package dev.heddle.system.scenario;

import dev.heddle.api.experimental.Disk;
import dev.heddle.harness.world.disk.NodeDisk;
import java.util.List;

/** A node's disk, as exposed by the API. */
public record NodeStorage(NodeDisk disk) implements Disk {

    @Override
    public void write(Object record) {
        disk.write(record);
    }

    @Override
    public void sync() {
        disk.sync();
    }

    @Override
    public void truncate(int kept) {
        disk.truncate(kept);
    }

    @Override
    public List<Object> records() {
        return disk.records();
    }
}
