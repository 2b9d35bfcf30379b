package dev.heddle.examples.commit;

import java.util.SortedMap;

/**
 * The visible state of a participant.
 *
 * @param decisions the known outcomes, by transaction
 * @param inDoubt the transaction whose outcome is unknown after a yes vote, or null
 */
record ParticipantState(SortedMap<String, CommitOutcome> decisions, String inDoubt) {}
