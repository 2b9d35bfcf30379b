package dev.heddle.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.raft.client.RequestOutcome;
import dev.heddle.raft.config.Bug;
import dev.heddle.raft.config.RaftTimer;
import dev.heddle.raft.log.Entries;
import dev.heddle.raft.log.Entry;
import dev.heddle.raft.log.Log;
import dev.heddle.raft.log.Membership;
import dev.heddle.raft.log.Snapshot;
import dev.heddle.raft.storage.InMemoryStorage;
import dev.heddle.raft.storage.Recovered;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BugTest {

    private static final Entry A = new Entry(1, "append a");
    private static final Entry B = new Entry(1, "append b");
    private static final Rules RIGHT = Rules.correct();

    private static Rules with(String id) {
        return new Rules(List.of(Bug.of(id)));
    }

    @Test
    void everyBugHasAnIdThatUsersTypeAndAOneLineSummary() {
        for (Bug bug : Bug.values()) {
            assertEquals(bug, Bug.of(bug.id()));
            assertTrue(bug.id().matches("[a-z0-9-]+"), bug.id());
            assertTrue(bug.summary().length() < 100 && !bug.summary().contains("\n"), bug.id());
        }
        assertEquals("raft-58a", Bug.RAFT_58A.id());
        assertEquals(Bug.values().length, Stream.of(Bug.values()).map(Bug::summary).distinct().count());
    }

    @Test
    void twoBugsCanAffectTheSameRule() {
        Log compacted = Log.of(A, B).startingWith(new Snapshot(1, 1, Membership.of(List.of("n1")), "a"));
        Rules both = new Rules(List.of(Bug.RAFT_66, Bug.APPEND_ZERO_AFTER_COMPACTION));
        assertEquals(List.of(2L, A), List.of(
                both.merge(compacted, 0, Entries.of(A), 1).lastIndex(),
                both.merge(compacted, 0, Entries.of(A), 1).entryAt(2)));
    }

    @Test
    void anUnknownIdIsRejectedWithTheListOfKnownIds() {
        String message = assertThrows(IllegalArgumentException.class, () -> Bug.of("raft-44")).getMessage();
        assertTrue(message.startsWith("unknown bug 'raft-44' (known bugs: raft-45, "), message);
    }

    @Test
    void raft45CountsTheSameVoterTwice() {
        assertEquals(2, with("raft-45").noVotes().grant("n2").grant("n2").count());
        assertEquals(1, RIGHT.noVotes().grant("n2").grant("n2").count());
    }

    @Test
    void raft46CountsVotesFromEarlierTerms() {
        assertTrue(with("raft-46").countsVoteReply(1, 2));
        assertTrue(with("raft-46").countsVoteReply(2, 2));
        assertFalse(RIGHT.countsVoteReply(1, 2));
        assertTrue(RIGHT.countsVoteReply(2, 2));
    }

    @Test
    void raft56ForgetsTheVote() {
        assertNull(with("raft-56").voteAfterHearingLeader("n1"));
        assertEquals("n1", RIGHT.voteAfterHearingLeader("n1"));
    }

    @Test
    void raft58bSkipsTheConsistencyCheckUpToIndexOne() {
        for (Log log : List.of(Log.empty(), Log.of(A), Log.of(B, A))) {
            assertTrue(with("raft-58b").hasPreviousEntry(log, 0, 0));
            assertTrue(with("raft-58b").hasPreviousEntry(log, 1, 7));
            assertFalse(with("raft-58b").hasPreviousEntry(log, 2, 7));
            assertFalse(RIGHT.hasPreviousEntry(log, 1, 7));
        }
    }

    @Test
    void raft42PicksTheMostFrequentIndexAndTheHighestOnATie() {
        assertEquals(3, with("raft-42").majorityIndex(new long[] {3, 0, 2, 1}));
        assertEquals(2, with("raft-42").majorityIndex(new long[] {2, 1, 2, 1}));
        assertEquals(1, with("raft-42").majorityIndex(new long[] {3, 1, 2, 1}));
        assertEquals(1, RIGHT.majorityIndex(new long[] {3, 0, 2, 1}));
        assertEquals(1, RIGHT.majorityIndex(new long[] {2, 1, 2, 1}));
        assertEquals(2, RIGHT.majorityIndex(new long[] {3, 0, 2, 1, 4}));
    }

    @Test
    void raft66TruncatesTheLogOnAShorterAppendEntries() {
        Log log = Log.of(A, B);
        assertEquals(Log.of(A), with("raft-66").merge(log, 0, Entries.of(A), 0));
        assertSame(log, with("raft-66").merge(log, 0, Entries.none(), 0));
        assertSame(log, RIGHT.merge(log, 0, Entries.of(A), 0));
    }

    /** Records the messages that are sent. */
    private static final class Sent implements Effects {
        final List<String> to = new ArrayList<>();
        final List<RaftMessage> messages = new ArrayList<>();

        @Override
        public void send(String peer, RaftMessage message) {
            to.add(peer);
            messages.add(message);
        }

        @Override
        public void arm(RaftTimer timer) {}

        @Override
        public void cancel(RaftTimer timer) {}

        @Override
        public void answer(long requestId, RequestOutcome answer) {}
    }

    @Test
    void raft58aInitializesProgressWhenItsMessageArrives() {
        Sent sent = new Sent();
        Raft raft = new Raft(RaftSetup.figure2("n1", List.of("n1"), new Rules(List.of(Bug.of("raft-58a")))));
        Recovered durable = new Recovered(1, null, Log.of(A, B));
        RaftState leader = raft.expired(raft.start(durable, 0, sent), RaftTimer.ELECTION, 0, sent);
        assertEquals(1, leader.progress().nextIndex(0), "as it was before");
        assertEquals(List.of("n1"), sent.to);
        assertEquals("InitializeProgress{term=2}", sent.messages.get(0).toString());
        assertEquals(3, raft.receive(leader, sent.messages.get(0), 0, sent).progress().nextIndex(0));
        RaftState later = raft.receive(leader, new RequestVote(3, "n1", 9, 9), 0, sent);
        assertSame(later, raft.receive(later, sent.messages.get(0), 0, sent), "it leads no more");
        assertEquals(3, new Raft(RaftSetup.figure2("n1", List.of("n1"), Rules.correct()))
                .expired(raft.start(durable, 0, sent), RaftTimer.ELECTION, 0, sent).progress().nextIndex(0));
    }

    @Test
    void raft62WritesNothing() {
        Raft raft = new Raft(RaftSetup.figure2("n1", List.of("n1", "n2"), Rules.correct()));
        RaftState before = raft.start(Recovered.nothing(), 0, new Sent());
        RaftState after = raft.receive(before, new RequestVote(1, "n2", 0, 0), 0, new Sent());
        InMemoryStorage storage = new InMemoryStorage();
        new Rules(List.of(Bug.of("raft-62"))).persist(before, after, storage);
        assertEquals(Recovered.nothing(), storage.recover());
        Rules.correct().persist(before, after, storage);
        assertEquals(new Recovered(1, "n2", Log.empty()), storage.recover());
    }
}
