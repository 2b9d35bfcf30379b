package dev.heddle.api;

import dev.heddle.harness.world.error.HookError;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The way in which an adapter tells Heddle what the members of any Raft do, so that Raft's invariants are checked after
 * every step. Call its methods from the library's listeners; each reports on the node whose code is running. An
 * invariant that gets no reports is missing evidence, so skip it if the library does not show what it needs.
 *
 * <pre>{@code
 * var raft = new RaftReporter();
 * return Scenario.processes(3, i -> start("n" + i, raft)).check(raft.invariants(ofSeconds(30)));
 * }</pre>
 */
public final class RaftReporter {
    /** The kinds of fact, one for each method. They are public only for Heddle itself. */
    @Experimental
    public enum Fact {
        LEADS, APPLIED, RESTORED, HAS_TERM, SENDS_TERM, SENDS_VOTE, HAS_MEMBERS
    }

    private @Nullable ServiceContext context;

    /** The part of the reporter that a scenario starts with each execution. */
    private final Service.Embedded<RaftReporter> service = new Service.Embedded<>() {
        @Override
        public void start(ServiceContext started) {
            context = started;
        }

        @Override
        public RaftReporter state() {
            return RaftReporter.this;
        }
    };

    /**
     * Returns {@code election-safety}, {@code state-machine-safety}, {@code term-survives-restart} and
     * {@code members-catch-up}, to pass to {@link Scenario#check}.
     *
     * @param catchUp the simulated time in which a member that reaches a working leader must apply its entries
     * @throws IllegalArgumentException if the time is negative or exceeds 24 days
     */
    public Property invariants(Duration catchUp) {
        return new PropertySpec.OfRaft(service, ScenarioSpec.deadline("catchUp", catchUp));
    }

    /** Reports that the member is the leader of a term. */
    public void leads(long term) {
        report(Fact.LEADS, term, "");
    }

    /**
     * Reports that the member has applied a committed entry. Call it once for each entry, in order.
     *
     * @param index its position in the log, or among the entries that reach the state machine
     * @param entry an immutable value with {@code equals}, such as the number that was appended
     */
    public void applied(long index, Object entry) {
        report(Fact.APPLIED, index, Objects.requireNonNull(entry, "entry"));
    }

    /**
     * Reports that the member's state machine now has all entries up to an index, as after loading a snapshot. Pass 0
     * for an empty state machine.
     */
    public void restored(long index) {
        report(Fact.RESTORED, index, "");
    }

    /** Reports the member's current term, such as the one that it has read from its disk. */
    public void hasTerm(long term) {
        report(Fact.HAS_TERM, term, "");
    }

    /** Reports that the member sends its current term to a peer. The next term in a pre-vote does not count. */
    public void sendsTerm(long term) {
        report(Fact.SENDS_TERM, term, "");
    }

    /** Reports that the member sends a vote to a candidate, or asks for votes as one. A pre-vote does not count. */
    public void sendsVote(long term, String candidate) {
        report(Fact.SENDS_VOTE, term, Objects.requireNonNull(candidate, "candidate"));
    }

    /**
     * Reports the members as this one knows them, including learners. Only a node that the leader counts as a member
     * must catch up. Without this report, all nodes are members.
     */
    public void hasMembers(Collection<String> nodes) {
        report(Fact.HAS_MEMBERS, 0, List.copyOf(nodes));
    }

    private void report(Fact fact, long number, Object value) {
        if (context == null) {
            throw HookError.wrong("the RaftReporter", "is not part of the scenario; add check(raft.invariants(…))");
        }
        context.report(fact, number, value);
    }
}
