package dev.heddle.runner.run;

import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.result.CaseResult;
import dev.heddle.runner.result.FailureSummary;
import dev.heddle.runner.result.TestCase;
import dev.heddle.runner.verdict.Verdicts;

/** A receiver of the parts of a result as soon as they are known, because a run may take minutes. */
public interface RunObserver extends Verdicts {

    /** Called before a test case. {@link #caseEnded} follows, unless the run throws. */
    default void caseStarted(String name) {}

    default void caseEnded(TestCase ended) {}

    /** Called after the last verdict of existing tests. */
    default void testsEnded() {}

    /** Called once a scenario is loaded and its settings are valid. */
    default void searchStarted(ResolvedTarget target) {}

    /** Called with a search's failure before it is minimized, and again if it then fails verification. */
    default void found(FailureSummary failure) {}

    /** Called with the headline of a regression schedule's violation, before it is explained. */
    default void regressionFailed(String headline) {}

    /** Called with the result of a reproduction, before its violation is explained. */
    default void replayed(CaseResult unexplained) {}

    /** Called with the text of the trace that a reproduction has asked for, even if the scenario then throws. */
    default void traced(String trace) {}

    /** Called with a message if a failure was to be kept as a regression schedule. Its test case repeats it. */
    default void kept(String message) {}

    /** Called with a message that names a file which the user asked for, or needs next. */
    default void saved(String message) {}
}
