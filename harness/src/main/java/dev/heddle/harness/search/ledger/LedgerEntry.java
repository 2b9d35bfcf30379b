package dev.heddle.harness.search.ledger;

import dev.heddle.harness.support.secret.Secrets;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of one claim. Its strings are only for messages.
 *
 * @param details a description of what the trial has done, such as its faults; may be empty
 * @param requiredIn the number of the batch that is to decide the claim; empty unless a search waits for the claim
 * @param obstacle the reason why the claim cannot hold, whatever other trials show
 */
public record LedgerEntry(TrialStatus status, String details, Optional<Long> requiredIn, Optional<String> obstacle) {
    /** The entry of a claim that no trial has tested, and that no search waits for. */
    public static final LedgerEntry NOT_TRIED = of(TrialStatus.NOT_TRIED, "");

    private static final Comparator<LedgerEntry> BY_RESULT =
            Comparator.comparing(LedgerEntry::status).thenComparing(LedgerEntry::details);

    public LedgerEntry {
        details = Secrets.mask(details);
        obstacle = obstacle.map(Secrets::mask);
    }

    public static LedgerEntry of(TrialStatus status, String details) {
        return new LedgerEntry(status, details, Optional.empty(), Optional.empty());
    }

    /** Returns the entry of a claim that the batch with the given 0-based number has yet to decide. */
    public static LedgerEntry requiredIn(long batch) {
        return new LedgerEntry(TrialStatus.NOT_TRIED, "", Optional.of(batch), Optional.empty());
    }

    public static LedgerEntry obstructedBy(String reason) {
        return new LedgerEntry(TrialStatus.UNDECIDED, "", Optional.empty(), Optional.of(reason));
    }

    public boolean isRequired() {
        return requiredIn.isPresent();
    }

    /** Returns true if a trial of the claim has run, in whatever way. */
    public boolean hasRun() {
        return status != TrialStatus.NOT_TRIED && status != TrialStatus.EXCLUDED;
    }

    /** Returns the sum of two entries for one claim. The order of the operands does not matter. */
    LedgerEntry plus(LedgerEntry other) {
        LedgerEntry best = BY_RESULT.compare(this, other) >= 0 ? this : other;
        return new LedgerEntry(
                best.status, best.details, least(requiredIn, other.requiredIn), least(obstacle, other.obstacle));
    }

    private static <T extends Comparable<T>> Optional<T> least(Optional<T> one, Optional<T> other) {
        return Stream.concat(one.stream(), other.stream()).min(Comparator.naturalOrder());
    }
}
