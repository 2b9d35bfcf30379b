package dev.heddle.harness.search.trial;

import dev.heddle.harness.run.Outcome;

/** A failure that a simpler one may yet replace. If the search ends before that is known, it is reported. */
public interface HeldFailure {
    Outcome outcome();

    void report();

    void dismiss();
}
