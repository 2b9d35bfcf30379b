package dev.heddle.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.raft.config.Bug;
import dev.heddle.raft.log.Log;
import dev.heddle.raft.log.Membership;
import dev.heddle.raft.storage.JournalRecord;
import dev.heddle.raft.storage.Recovered;
import dev.heddle.raft.storage.Storage;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Mutation tests that verify that each check of the simulation detects a faulty rule. */
@Tag("long")
class SimulationMutationTest {

    private static final int STEPS = 1000;
    private static final int SEEDS = 40_000;

    /** A faulty rule and the property that it violates. */
    enum Mutation {
        VOTES_FOR_ALL("election-safety", new Rules(Set.of()) {
            @Override
            public boolean grantsVote(RaftState state, RequestVote call, boolean steppedDown) {
                return call.term() == state.currentTerm();
            }
        }),
        VOTES_FOR_SHORT_LOGS("leader-completeness", new Rules(Set.of()) {
            @Override
            public boolean grantsVote(RaftState state, RequestVote call, boolean steppedDown) {
                return call.term() == state.currentTerm()
                        && (state.votedFor() == null || state.votedFor().equals(call.candidate()));
            }
        }),
        PREVIOUS_ENTRY_NOT_CHECKED("log-matching", new Rules(Set.of()) {
            @Override
            public boolean hasPreviousEntry(Log log, long index, long term) {
                return index <= log.lastIndex();
            }
        }),
        EARLIER_TERMS_COUNTED("leader-completeness", with(Bug.COMMIT_PRIOR_TERM)),
        FOLLOWER_TRUSTS_LEADER_COMMIT("state-machine-safety", with(Bug.COMMIT_PAST_VERIFIED)),
        SNAPSHOT_KEEPS_CONFLICT("log-matching", with(Bug.SNAPSHOT_KEEPS_CONFLICT)),
        SNAPSHOT_OF_LATEST_MEMBERSHIP("snapshot", new Rules(Set.of()) {
            @Override
            public Membership snapshotMembership(Log log, long lastIndex) {
                return log.membership();
            }
        }),
        SNAPSHOT_WITHOUT_MEMBERSHIP("snapshot", new Rules(Set.of()) {
            @Override
            public Membership snapshotMembership(Log log, long lastIndex) {
                return null;
            }
        }),
        NO_JOINT_CONSENSUS("election-safety", new Rules(Set.of()) {
            @Override
            public Membership firstStep(Membership current, List<String> target) {
                return Membership.of(target);
            }
        }),
        UNCOMMITTED_MEMBERSHIP_IGNORED("election-safety", new Rules(Set.of()) {
            @Override
            public Membership leaderMembership(RaftState leader) {
                return leader.log().membershipAt(Math.max(leader.log().baseIndex(), leader.commitIndex()));
            }

            @Override
            public Membership candidateMembership(RaftState candidate) {
                return leaderMembership(candidate);
            }
        }),
        READS_BEFORE_COMMITMENT("linearizable-reads", with(Bug.READ_INDEX_BEFORE_COMMIT)),
        READS_NOT_CONFIRMED("linearizable-reads", with(Bug.READ_BEFORE_QUORUM)),
        READS_CONFIRMED_BY_EARLIER_ROUNDS("linearizable-reads", new Rules(Set.of()) {
            @Override
            public boolean confirmsRead(long answeredRound, long readRound) {
                return answeredRound > 0;
            }
        }),
        LEASE_TOO_LONG("linearizable-reads", new Rules(Set.of()) {
            @Override
            public long leaseNanos(long electionMinNanos, long maxDriftNanos) {
                return 2 * electionMinNanos;
            }
        }),
        RETRIES_APPLIED_TWICE("exactly-once", with(Bug.DUPLICATE_APPLY)),
        NOT_SYNCED("leader-completeness", new Rules(Set.of()) {
            @Override
            public void persist(RaftState before, RaftState after, Storage storage) {
                super.persist(before, after, new WithoutSync(storage));
            }
        }),
        PRE_VOTES_BIND("convergence", new Rules(Set.of()) {
            @Override
            public boolean grantsPreVote(RaftState state, RequestVote call, boolean hearsLeader) {
                return !hearsLeader && call.term() > state.currentTerm() && state.votedFor() == null;
            }
        }),
        NEW_MAJORITY_ALONE("election-safety", new Rules(Set.of()) {
            @Override
            public Membership leaderMembership(RaftState leader) {
                Membership latest = leader.log().membership();
                return latest != null && latest.joint() ? latest.settled() : latest;
            }
        });

        private final String property;
        private final Rules wrong;

        Mutation(String property, Rules wrong) {
            this.property = property;
            this.wrong = wrong;
        }

        private static Rules with(Bug bug) {
            return new Rules(Set.of(bug));
        }
    }

    /** A storage on which sync does nothing. */
    private record WithoutSync(Storage storage) implements Storage {
        @Override
        public void write(JournalRecord record) {
            storage.write(record);
        }

        @Override
        public void sync() {}

        @Override
        public Recovered recover() {
            return storage.recover();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aWrongDecisionBreaksItsProperty(Mutation mutation) {
        Set<String> broken = new TreeSet<>();
        for (int seed = 0; seed < SEEDS && !broken.contains(mutation.property); seed++) {
            Simulation simulation = Simulation.drawn(seed, mutation.wrong);
            String violation = Objects.requireNonNullElseGet(simulation.firstViolation(STEPS),
                    () -> Objects.requireNonNullElse(simulation.convergence(), "nothing"));
            broken.add(violation.split(":")[0]);
        }
        assertTrue(broken.contains(mutation.property), mutation + " breaks only " + broken);
    }
}
