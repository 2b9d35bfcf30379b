package dev.heddle.raft.quorum;

/** The votes that a candidate has received (§5.2); immutable. */
public interface Votes {

    /** Returns these votes with the vote of {@code voter} added. */
    Votes grant(String voter);

    /** Returns the number of votes that count towards a majority. */
    int count();
}
