package dev.heddle.raft;

/** The role of a server (§5.1). */
public enum Role {
    FOLLOWER("Follower"),
    CANDIDATE("Candidate"),
    LEADER("Leader"),
    /** A follower that asks for pre-votes before it starts an election (thesis §9.6). */
    PRE_CANDIDATE("PreCandidate");

    private final String text;

    Role(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
