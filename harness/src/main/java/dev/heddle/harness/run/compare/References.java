package dev.heddle.harness.run.compare;

import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.invariant.outcome.Masks;
import dev.heddle.harness.run.script.Transcript;
import java.util.Map;
import java.util.Objects;

/**
 * The references that have run completely.
 *
 * @param retimed those of {@link Expectation#retimedReferences}, which are not among the other runs
 * @param masks the masks under which outcomes are compared with them
 */
record References(Map<Script, Transcript> runs, Map<Script, Transcript> retimed, Masks masks) {
    /** Returns the transcript of a reference that is known to have run completely. */
    Transcript runOf(Script reference) {
        return Objects.requireNonNull(runs.get(reference));
    }
}
