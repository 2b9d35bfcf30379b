package dev.heddle.examples.raft;

import dev.heddle.harness.invariant.NodeView;
import dev.heddle.invariants.raft.RaftLog;
import dev.heddle.invariants.raft.RaftView;
import dev.heddle.raft.RaftState;
import dev.heddle.raft.Role;
import dev.heddle.raft.actor.RaftActor;
import dev.heddle.raft.log.Log;
import dev.heddle.raft.log.Membership;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** A view of a server's current state for the invariants. All incarnations of a node share one instance. */
final class ServerView implements RaftView {
    private static final NodeView NOTHING = field -> {};

    private RaftActor actor;
    private LogView log;
    private Membership membership;
    private Set<String> members;

    /** Returns the state of a server, which is empty before the server has read its storage. */
    NodeView of(RaftActor current) {
        actor = current;
        return actor.state() == null ? NOTHING : this;
    }

    @Override
    public long term() {
        return actor.state().currentTerm();
    }

    @Override
    public String votedFor() {
        return actor.state().votedFor();
    }

    @Override
    public boolean leader() {
        return actor.state().role() == Role.LEADER;
    }

    @Override
    public long commitIndex() {
        return actor.state().commitIndex();
    }

    @Override
    public long lastApplied() {
        return actor.state().lastApplied();
    }

    @Override
    public RaftLog log() {
        Log present = actor.state().log();
        if (log == null || log.raftLog() != present) {
            log = new LogView(present);
        }
        return log;
    }

    @Override
    public Set<String> members() {
        Membership present = actor.membership();
        if (present != membership && !present.equals(membership)) {
            Set<String> voters = new TreeSet<>(present.servers());
            voters.addAll(present.next());
            members = Collections.unmodifiableSet(voters);
        }
        membership = present;
        return members;
    }

    @Override
    public boolean inTransition() {
        return actor.membership().joint();
    }

    @Override
    public Object stateMachine() {
        return actor.stateMachine().snapshot();
    }

    @Override
    public Object incarnation() {
        return actor;
    }

    @Override
    public void fields(BiConsumer<String, Object> field) {
        RaftState state = actor.state();
        field.accept("role", state.role());
        field.accept("term", state.currentTerm());
        field.accept("votedFor", state.votedFor() == null ? "none" : state.votedFor());
        field.accept("leader", state.leader() == null ? "none" : state.leader());
        field.accept("log", state.log());
        field.accept("commitIndex", state.commitIndex());
        field.accept("lastApplied", state.lastApplied());
        field.accept("votes", state.votes());
        field.accept("progress", state.role() == Role.LEADER ? state.progress() : "none");
    }

    /** A view of a log for the invariants. */
    private record LogView(Log raftLog) implements RaftLog {
        @Override
        public long firstIndex() {
            return raftLog.baseIndex() + 1;
        }

        @Override
        public long termBefore() {
            return raftLog.baseTerm();
        }

        @Override
        public long lastIndex() {
            return raftLog.lastIndex();
        }

        @Override
        public long termAt(long index) {
            return raftLog.termAt(index);
        }

        @Override
        public Object commandAt(long index) {
            return raftLog.entryAt(index).command();
        }

        @Override
        public long commonPrefix(RaftLog other) {
            return other instanceof LogView view
                    ? raftLog.commonPrefix(view.raftLog)
                    : RaftLog.super.commonPrefix(other);
        }
    }
}
