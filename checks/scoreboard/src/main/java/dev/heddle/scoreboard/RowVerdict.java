package dev.heddle.scoreboard;

import dev.heddle.scoreboard.Score.Result;
import java.util.Collections;
import java.util.List;

/** The verdict on a row. Most seeds must find a bug within its budget, and a correct program must pass. */
enum RowVerdict {
    /** The remaining seeds can still change the majority. */
    UNDECIDED("undecided"),
    /** Most seeds found the bug. */
    FOUND("found with most seeds"),
    /** The row is too slow for several seeds, so only the one in bugs.txt was tried. */
    ONE_SEED("searched with one seed"),
    /** The correct program raised no alarm. */
    PASSED("correct programs that passed"),
    /** Most seeds missed the bug, and bugs.txt admits that. */
    KNOWN_MISS("known misses"),
    /** Most seeds found a known miss. An improvement does not fail the scoreboard. */
    NO_LONGER_MISSED("known misses that are now found (delete their known-miss lines in bugs.txt)"),
    /** Most seeds missed the bug. */
    MISSED("missed with most seeds"),
    /** A search reported a false alarm, another violation or an error. No majority excuses that. */
    WRONG("unexpected violations or errors");

    final String heading;

    RowVerdict(String heading) {
        this.heading = heading;
    }

    /** Judges a row by the results of the seeds that have run so far. */
    static RowVerdict of(BugRow row, boolean isKnownMiss, List<Result> results) {
        int majority = row.seeds().size() / 2 + 1;
        if (results.contains(Result.WRONG)) {
            return WRONG;
        }
        if (Collections.frequency(results, Result.PASSED) == row.seeds().size()) {
            return PASSED;
        }
        if (Collections.frequency(results, Result.FOUND) >= majority) {
            return isKnownMiss ? NO_LONGER_MISSED : FOUND;
        }
        if (Collections.frequency(results, Result.MISSED) >= majority) {
            return isKnownMiss ? KNOWN_MISS : MISSED;
        }
        return UNDECIDED;
    }

    boolean fails() {
        return this == UNDECIDED || this == MISSED || this == WRONG;
    }
}
