package dev.heddle.runner.obligation;

import java.util.Locale;

/**
 * The state of one obligation.
 *
 * @param subject the process, request, property or call; empty if the obligation is about the whole search
 * @param reason what is missing, and what would supply it; empty if the obligation is met
 */
public record Assessment(ObligationType type, String subject, State state, String reason) {
    /** The states of an obligation. */
    public enum State {
        MET,
        /** There is no evidence so far. */
        MISSING,
        /** There is evidence against the claim, which more executions are unlikely to outweigh. */
        REFUTED,
        WAIVED,
        /** The evidence is missing, but another shard may have it. */
        DEFERRED;

        /** Returns the name in results. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Assessment met(Obligation obligation) {
        return new Assessment(obligation.type(), obligation.subject(), State.MET, "");
    }

    static Assessment missing(Obligation obligation, String reason) {
        return new Assessment(obligation.type(), obligation.subject(), State.MISSING, reason);
    }

    static Assessment refuted(Obligation obligation, String reason) {
        return new Assessment(obligation.type(), obligation.subject(), State.REFUTED, reason);
    }

    /** Returns the name by which the obligation is waived. */
    public String name() {
        return type.nameFor(subject);
    }

    boolean preventsPass() {
        return state == State.MISSING || state == State.REFUTED;
    }

    Assessment in(State other) {
        return new Assessment(type, subject, other, reason);
    }
}
