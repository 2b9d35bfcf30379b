package dev.heddle.examples.consensus;

import dev.heddle.explanationfiles.SavedSchedules;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The explanations of five bugs that searches have found in jgroups-raft 1.1.4. Each must lead into the library. */
@Tag("slow")
class JGroupsRaftBugsTest {
    @AutoClose
    private static final SavedSchedules SCHEDULES = new SavedSchedules(JGroupsRaftBugsTest.class);

    @Test
    void aReadCommitsWithoutAMajority() throws Exception {
        SCHEDULES.tells("jgroups-read", "RAFT.commitLogTo:1160 < RAFT.process:961");
    }

    @Test
    void aMemberInALaterTermDropsMessages() throws Exception {
        SCHEDULES.tells("jgroups-excluded", "RaftState.term is", "RAFT.handleUpRequest:801");
    }

    @Test
    void theFirstSnapshotIsWrittenInPlace() throws Exception {
        SCHEDULES.tells("jgroups-snapshot", "FileBasedLog.setSnapshot:184");
    }

    @Test
    void anAppendOverwritesTheTerm() throws Exception {
        SCHEDULES.tells("jgroups-term", "FileBasedLog.currentTerm:123 < FileBasedLog.append:221");
    }

    @Test
    void aMemberCannotAppendAfterAnEarlySnapshot() throws Exception {
        SCHEDULES.tells("jgroups-append", "thrown in LogEntryStorage.write:110");
    }
}
