package dev.heddle.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.heddle.raft.AppendEntriesReply.Conflict;
import dev.heddle.raft.actor.AppliedState;
import dev.heddle.raft.config.RaftFeatures;
import dev.heddle.raft.config.RaftFeatures.Lease;
import dev.heddle.raft.config.RaftTimer;
import dev.heddle.raft.log.ClientCommand;
import dev.heddle.raft.log.Entries;
import dev.heddle.raft.machine.WordList;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Client interaction (§8; thesis chapter 6): sessions, reads, leases, leaders that lost their majority. */
class ThesisChapter6ClientsTest {

    private static final RaftFeatures LEASE =
            RaftFeatures.figure2().withLease(Lease.allowing(Duration.ofMillis(30)));
    private static final RaftFeatures CHECK_QUORUM = RaftFeatures.figure2().withCheckQuorum(true);

    private static AppendEntriesReply answer(String follower, long matchIndex, long round) {
        return new AppendEntriesReply(1, follower, true, matchIndex, Conflict.NONE, round);
    }

    private static List<String> reads(Server server) {
        return server.sent.stream().filter(line -> line.startsWith("read ")).toList();
    }

    /** Returns a leader that has committed an entry in its term, term 1. */
    private static Server committed(RaftFeatures features) {
        return Server.leading(features, 0).command("append a").receive(answer("n2", 1, 0)).receive(answer("n3", 1, 0));
    }

    // 6.3, sessions

    private static String apply(AppliedState state, long index, String session, long sequence, String text) {
        return state.apply(index, new ClientCommand(session, sequence, text));
    }

    @Test
    void aRetriedCommandIsAppliedOnceAndAnsweredWithItsResult() {
        WordList words = new WordList();
        AppliedState state = new AppliedState(words, Rules.correct());
        assertEquals("1", apply(state, 1, "s", 1, "append a"));
        assertEquals("2", apply(state, 2, "t", 1, "append b"), "sessions do not share their numbers");
        assertEquals("1", apply(state, 3, "s", 1, "append a"));
        assertEquals("3", apply(state, 4, "s", 2, "append c"));
        assertNull(apply(state, 5, "s", 1, "append a"), "its client has gone on");
        assertEquals(List.of("a", "b", "c"), words.words());
    }

    @Test
    void withoutASessionEveryCopyIsApplied() {
        WordList words = new WordList();
        AppliedState state = new AppliedState(words, Rules.correct());
        assertNull(state.apply(1, new ClientCommand("append a")));
        state.apply(2, new ClientCommand("append a"));
        assertEquals(List.of("a", "a"), words.words());
    }

    @Test
    void sessionsAreInTheSnapshot() {
        AppliedState state = new AppliedState(new WordList(), Rules.correct());
        apply(state, 1, "s\n1", 7, "append a\nb");
        WordList words = new WordList();
        AppliedState restored = new AppliedState(words, Rules.correct());
        apply(restored, 1, "gone", 1, "append gone");
        restored.restore(state.snapshot());
        assertEquals("1", apply(restored, 2, "s\n1", 7, "append a\nb"));
        assertEquals(List.of("a\nb"), words.words());
        assertEquals(state.snapshot(), restored.snapshot());
    }

    // 6.4, reads

    @Test
    void aReadIsAnsweredOnceAMajorityAcknowledgesANewHeartbeatRound() {
        Server server = committed(RaftFeatures.figure2()).read(7);
        assertEquals(3, server.sent.size());
        assertEquals(true, server.sent.get(0).endsWith("leaderCommit=1 round=1}"), server.sent::toString);
        assertEquals(List.of(), reads(server.receive(answer("n2", 1, 1))));
        assertEquals(List.of("read 7 confirmed"), reads(server.receive(answer("n4", 1, 1))));
        assertEquals(true, server.expire(RaftTimer.HEARTBEAT).sent.get(0).endsWith("leaderCommit=1}"),
                "no round any more");
    }

    @Test
    void anAnswerToAnEarlierRoundDoesNotConfirmALaterRead() {
        Server server = committed(RaftFeatures.figure2()).read(1).read(2);
        server.receive(answer("n2", 1, 1));
        assertEquals(List.of("read 1 confirmed"), reads(server.receive(answer("n3", 1, 1))));
        server.receive(answer("n2", 1, 2)).receive(answer("n2", 1, 2));
        assertEquals(List.of("read 2 confirmed"), reads(server.receive(answer("n3", 1, 2))));
    }

    @Test
    void aRejectionInTheCurrentTermAlsoConfirmsLeadership() {
        Server server = committed(RaftFeatures.figure2()).read(1).receive(answer("n2", 1, 1));
        server.receive(new AppendEntriesReply(1, "n4", false, 0, Conflict.NONE, 1));
        assertEquals(List.of("read 1 confirmed"), reads(server));
    }

    @Test
    void theReplyToAStaleRequestOmitsTheHeartbeatRound() {
        Server server = Server.inTerm(5).receive(new AppendEntries(4, "n2", 0, 0, Entries.none(), 0, 3));
        assertEquals(List.of("n2 AppendEntriesReply{term=5 follower=n1 success=false matchIndex=0}"), server.sent);
    }

    @Test
    void aReadBeforeTheFirstCommitOfATermWaitsForANoOp() {
        Server server = Server.leading(0).read(1);
        assertEquals("[1:no-op]", server.state.log().toString());
        assertEquals(List.of(), reads(server.receive(answer("n2", 1, 0))));
        assertEquals(List.of(), reads(server.receive(answer("n3", 1, 0))));
        assertEquals(true, server.sent.get(0).endsWith("leaderCommit=1 round=1}"), server.sent::toString);
        server.receive(answer("n2", 1, 1));
        assertEquals(List.of("read 1 confirmed"), reads(server.receive(answer("n3", 1, 1))));
    }

    @Test
    void aDeposedLeaderRejectsReads() {
        Server server = committed(RaftFeatures.figure2()).read(1).receive(new RequestVote(2, "n2", 1, 1));
        assertEquals(List.of("read 1 refused"), reads(server));
        assertEquals(List.of("read 2 refused"), reads(server.read(2)));
    }

    @Test
    void aSingleServerAnswersReadsImmediately() {
        Server server = Server.of(List.of("n1")).expire(RaftTimer.ELECTION).read(1);
        assertEquals(List.of("read 1 confirmed"), server.sent);
    }

    // 6.4.1, leases

    @Test
    void aLeaderAnswersReadsImmediatelyUntilItsLeaseExpires() {
        Server server = committed(LEASE).afterMillis(10).expire(RaftTimer.HEARTBEAT);
        server.receive(answer("n2", 1, 2)).receive(answer("n3", 1, 2));
        assertEquals(List.of("read 1 confirmed"), server.afterMillis(119).read(1).sent);
        assertEquals(List.of(), reads(server.afterMillis(1).read(2)), "150 ms less 30 ms of drift have gone by");
    }

    @Test
    void aLeaseIsMeasuredFromTheStartOfTheHeartbeatRound() {
        Server server = committed(LEASE).expire(RaftTimer.HEARTBEAT).afterMillis(120);
        server.receive(answer("n2", 1, 2)).receive(answer("n3", 1, 2));
        assertEquals(List.of(), reads(server.read(1)));
    }

    @Test
    void sendingTimeoutNowRevokesTheLease() {
        Server server = committed(LEASE).expire(RaftTimer.HEARTBEAT)
                .receive(answer("n2", 1, 2)).receive(answer("n3", 1, 2));
        assertEquals(List.of("n2 TimeoutNow{term=1 leader=n1}"), server.transferTo("n2").sent);
        server.expire(RaftTimer.ELECTION);
        assertEquals(List.of(), reads(server.read(1)));
    }

    @Test
    void aFollowerNeitherVotesNorStartsAnElectionDuringALease() {
        Server server = Server.with(LEASE, 0).afterMillis(1000)
                .receive(new AppendEntries(1, "n2", 0, 0, Entries.none(), 0, 1));
        RaftState before = server.state;
        server.afterMillis(149).receive(new RequestVote(2, "n3", 0, 0));
        assertEquals(List.of("n3 VoteReply{term=1 voter=n1 granted=false}"), server.sent);
        server.expire(RaftTimer.ELECTION);
        assertEquals(List.of(), server.sent);
        assertEquals(List.of("arm ElectionTimeout"), server.timers);
        assertEquals(before, server.state);
        server.afterMillis(1).receive(new RequestVote(2, "n3", 0, 0));
        assertEquals(List.of("n3 VoteReply{term=2 voter=n1 granted=true}"), server.sent);
    }

    @Test
    void aRestartedServerDeniesVotesWhileALeaseMayBeActive() {
        Server server = Server.with(LEASE, 1).receive(new RequestVote(2, "n3", 0, 0));
        assertEquals(List.of("n3 VoteReply{term=1 voter=n1 granted=false}"), server.sent);
    }

    // 6.2, leaders without a majority

    @Test
    void aLeaderStepsDownAfterAnElectionTimeoutWithoutAQuorum() {
        Server server = Server.leading(CHECK_QUORUM, 0);
        assertEquals(true, server.timers.contains("arm ElectionTimeout"), server.timers::toString);
        server.receive(answer("n2", 0, 0)).receive(answer("n3", 0, 0)).expire(RaftTimer.ELECTION);
        assertEquals(Role.LEADER, server.state.role());
        server.receive(answer("n2", 0, 0)).receive(answer("n2", 0, 0)).expire(RaftTimer.ELECTION);
        assertEquals(Role.FOLLOWER, server.state.role());
        assertEquals(1, server.state.currentTerm());
        assertEquals(List.of("cancel Retry", "cancel Heartbeat", "arm ElectionTimeout"), server.timers);
    }

    @Test
    void ordinaryVoteRequestsAreDeniedWhileALeaderIsActive() {
        Server follower = Server.with(CHECK_QUORUM, 0).receive(new AppendEntries(1, "n2", 0, 0, Entries.none(), 0));
        follower.receive(new RequestVote(9, "n4", 5, 5));
        assertEquals(1, follower.state.currentTerm());
        assertEquals(List.of("n4 VoteReply{term=1 voter=n1 granted=false}"), follower.sent);
        follower.receive(new RequestVote(9, "n4", 5, 5, RequestVote.Purpose.TRANSFER));
        assertEquals(List.of("n4 VoteReply{term=9 voter=n1 granted=true}"), follower.sent);
        Server leader = Server.leading(CHECK_QUORUM, 0).receive(new RequestVote(9, "n4", 5, 5));
        assertEquals(Role.LEADER, leader.state.role());
    }

    @Test
    void aReplyFromACandidateInANewerTermMakesTheLeaderStepDown() {
        Server candidate = Server.with(CHECK_QUORUM, 6).expire(RaftTimer.ELECTION);
        candidate.receive(new AppendEntries(1, "n2", 0, 0, Entries.none(), 0));
        assertEquals(List.of("n2 AppendEntriesReply{term=7 follower=n1 success=false matchIndex=0}"), candidate.sent);
        Server leader = Server.leading(CHECK_QUORUM, 0).receive(new AppendEntriesReply(7, "n2", false, 0));
        assertEquals(Role.FOLLOWER, leader.state.role());
    }
}
