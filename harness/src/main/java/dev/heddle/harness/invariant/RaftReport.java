package dev.heddle.harness.invariant;

import dev.heddle.harness.support.text.Clause;
import java.util.Optional;
import java.util.function.Function;

/**
 * A fact that an adapter has reported about one member of a Raft.
 *
 * @param node the index of the member
 * @param incarnation the number of times that the member had started
 * @param number the term or the index
 * @param value the entry, the candidate or the list of members; otherwise an empty string
 */
public record RaftReport(int node, int incarnation, Kind kind, long number, Object value) {
    /** The kinds of fact. The API's {@code RaftReporter} has a method for each. */
    public enum Kind {
        LEADS, APPLIED, RESTORED, HAS_TERM, SENDS_TERM, SENDS_VOTE, HAS_MEMBERS
    }

    /** Returns an id that is equal for all reports about one index or one term, whichever member makes them. */
    public String subject() {
        return "<" + kind + " " + number + ">";
    }

    /**
     * Returns the member's action, if it is one that an explanation shows.
     *
     * @param text returns the text of an entry
     */
    public Optional<Clause> action(Function<Object, String> text) {
        return switch (kind) {
            case LEADS -> Optional.of(Clause.of("becomes the leader of term %s", number));
            case SENDS_VOTE -> Optional.of(Clause.of("votes for %s in term %s", value, number));
            case APPLIED -> Optional.of(Clause.of("applies %s at index %s", text.apply(value), number));
            default -> Optional.empty();
        };
    }
}
