package dev.heddle.runner.obligation;

import dev.heddle.harness.search.ledger.LedgerEntry;
import java.util.List;

/** A claim about a search for which a pass needs evidence. */
sealed interface Obligation permits SearchCompleted, SystemReady, ProcessStarted, SessionsCompleted, RequestServed,
        CommandsReplied, DatabaseConnected, SystemExercised, PropertyDecided, Repeatable, WriteVisible, Compared,
        FaultActed, CallsSurveyed, CallSwept, LoadSustained, TriedUnderLoad, RecoveryJudged, ExecutionsFinished,
        CheckedByThisRelease {
    ObligationType type();

    /** Returns the process, request, property or call that the claim is about, or an empty string. */
    default String subject() {
        return "";
    }

    /** Returns the entries of the trials that are to supply the evidence, if planned trials are. */
    default List<LedgerEntry> trials(Observed observed) {
        return List.of();
    }

    Assessment assess(Observed observed);
}
