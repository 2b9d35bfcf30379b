package dev.heddle.examples.commit;

import akka.actor.ActorRef;

/** The {@code gives-up-alone} bug: aborts a transaction after a yes vote if the decision is late. */
final class ImpatientParticipant extends Participant {
    ImpatientParticipant(String name, Journal journal, ActorRef coordinator) {
        super(name, journal, coordinator);
    }

    @Override
    void keptWaiting(String transaction) {
        end(transaction, CommitOutcome.ABORT);
    }
}
