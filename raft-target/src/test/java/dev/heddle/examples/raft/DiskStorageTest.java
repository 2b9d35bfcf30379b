package dev.heddle.examples.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.world.disk.DiskError;
import dev.heddle.harness.world.disk.NodeDisk;
import dev.heddle.raft.storage.TermAndVote;
import dev.heddle.system.scenario.NodeStorage;
import org.junit.jupiter.api.Test;

class DiskStorageTest {
    @Test
    void recordsAfterARemovedTornRecordAreRecovered() {
        NodeDisk disk = new NodeDisk();
        DiskStorage storage = new DiskStorage(new NodeStorage(disk));
        disk.mount();
        storage.write(new TermAndVote(1, "n1"));
        disk.fault(DiskError.TORN);
        disk.crash(0);
        disk.mount();
        assertEquals(0, storage.recover().currentTerm());
        storage.write(new TermAndVote(2, "n2"));
        storage.sync();
        disk.crash(0);
        disk.mount();
        assertEquals(2, storage.recover().currentTerm());
    }
}
