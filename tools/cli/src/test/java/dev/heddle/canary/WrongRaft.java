package dev.heddle.canary;

import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.examples.raft.RaftScenario;
import dev.heddle.harness.run.TargetFactory;
import dev.heddle.raft.Effects;
import dev.heddle.raft.PrivateMessage;
import dev.heddle.raft.RaftState;
import dev.heddle.raft.Role;
import dev.heddle.raft.Rules;
import dev.heddle.raft.log.Log;
import dev.heddle.raft.quorum.Votes;
import dev.heddle.raft.storage.JournalRecord;
import dev.heddle.raft.storage.Recovered;
import dev.heddle.raft.storage.Storage;
import dev.heddle.raft.storage.TermAndVote;
import java.util.List;
import java.util.Map;

/** The bundled Raft with extra bugs, for invariants that no seeded bug violates quickly. */
public final class WrongRaft {
    private static final Map<String, Rules> RULES = Map.of(
            "leader-drops-its-end", new Rules(List.of()) {
                @Override
                public RaftState startLeading(RaftState leader, Effects effects) {
                    effects.send(leader.leader(), new Forget(leader.currentTerm(), leader.leader()));
                    return super.startLeading(leader, effects);
                }
            },
            "counts-in-nothing", new Rules(List.of()) {
                @Override
                public Votes noVotes() {
                    return null;
                }
            },
            "log-not-synced", new Rules(List.of()) {
                @Override
                public void persist(RaftState before, RaftState after, Storage storage) {
                    super.persist(before, after, new LogNotSynced(storage));
                }
            },
            "nothing-commits", new Rules(List.of()) {
                @Override
                public boolean commitsByCounting(long entryTerm, long currentTerm) {
                    return false;
                }
            },
            "committed-called-lost", new Rules(List.of()) {
                @Override
                public boolean isCommitted(Log log, long index, long term) {
                    return false;
                }
            });

    Scenario raft(Setup setup) {
        return new RaftScenario(RULES.keySet().stream().sorted().map(id -> new TargetFactory.Bug(id, id)).toList(),
                ids -> ids.isEmpty() ? Rules.correct() : RULES.get(ids.get(0))).raft(setup);
    }

    /** Makes a leader drop its last uncommitted entry. */
    private record Forget(long term, String from) implements PrivateMessage {
        @Override
        public RaftState handle(RaftState state, Effects effects) {
            boolean leads = state.role() == Role.LEADER && state.currentTerm() == term;
            return leads && state.log().lastIndex() > state.commitIndex()
                    ? state.withLog(state.log().truncateFrom(state.log().lastIndex()))
                    : state;
        }

        @Override
        public String toString() {
            return "Forget{term=" + term + "}";
        }
    }

    /** A storage that syncs each term and vote as it is written, and nothing else. */
    private record LogNotSynced(Storage storage) implements Storage {
        @Override
        public void write(JournalRecord written) {
            storage.write(written);
            if (written instanceof TermAndVote) {
                storage.sync();
            }
        }

        @Override
        public void sync() {}

        @Override
        public Recovered recover() {
            return storage.recover();
        }
    }
}
