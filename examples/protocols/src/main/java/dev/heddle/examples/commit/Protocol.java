package dev.heddle.examples.commit;

/** The messages between the coordinator and the participants, each about one transaction. */
final class Protocol {
    private Protocol() {}

    /** A client's request to the coordinator to run a transaction. */
    record Begin(String transaction) {}

    /** A message that asks a participant if it can commit. */
    record Prepare(String transaction) {}

    /** A participant's vote. After voting yes, the participant must wait for the coordinator's decision. */
    record Vote(String transaction, String participant, boolean yes) {}

    /** A message that tells a participant the outcome. */
    record Decision(String transaction, CommitOutcome outcome) {}

    /** A request to the coordinator for the outcome. */
    record Inquire(String transaction) {}
}
