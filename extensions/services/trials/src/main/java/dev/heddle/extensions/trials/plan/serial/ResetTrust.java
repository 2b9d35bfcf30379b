package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Script;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The reset that one batch uses between its trials, and what the batch has learned with it. */
final class ResetTrust {
    /** The number of suspected failures that a fresh start may refute before the reset is no longer trusted. */
    private static final int MAX_REFUTED = 3;

    /** The transcripts of the serial scripts that have run with this reset. */
    final Map<Script, Transcript> references = new HashMap<>();

    /** The masks that a fresh start has learned too, or that are about to be tried there. */
    final Set<String> verifiedMasks;

    /** The masks that must be needed after a fresh start too, or else earlier trials have left state behind. */
    private final Set<String> doubtedMasks = new HashSet<>();

    private DataReset reset;
    private int refuted;

    ResetTrust(ListSurvey survey) {
        reset = survey.reset();
        verifiedMasks = new HashSet<>(survey.masks().names());
    }

    DataReset reset() {
        return reset;
    }

    boolean canShare(Script script) {
        if (script.traits().restartsAtEnd()) {
            return false;
        }
        return reset == DataReset.NEW_VALUES || (reset == DataReset.ROWS && script.stateless());
    }

    /** Records the masks of a comparison that is about to be repeated from a fresh start. */
    void doubt(List<String> masks) {
        // Restored rows leave only counters behind. New values leave all data that the requests share.
        if (reset == DataReset.NEW_VALUES) {
            masks.stream().filter(mask -> !verifiedMasks.contains(mask)).forEach(doubtedMasks::add);
        }
        verifiedMasks.addAll(masks);
    }

    /** Returns true if no further trial may share a start until {@link #verify} has been called. */
    boolean isInDoubt() {
        return !doubtedMasks.isEmpty();
    }

    /** Receives the masks that the repetition from a fresh start has needed. */
    void verify(List<String> masks) {
        if (!masks.containsAll(doubtedMasks)) {
            useFreshStarts();
        }
        doubtedMasks.clear();
    }

    /** Records that a fresh start has not shown a suspected failure. */
    void refuted() {
        refuted++;
        if (refuted >= MAX_REFUTED) {
            useFreshStarts();
        }
    }

    void useFreshStarts() {
        if (reset != DataReset.START) {
            reset = DataReset.START;
            // Runs with different resets have different starting states.
            references.clear();
        }
    }
}
