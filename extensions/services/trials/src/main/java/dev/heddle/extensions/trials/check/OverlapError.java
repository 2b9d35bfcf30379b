package dev.heddle.extensions.trials.check;

import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation.InOrder;
import dev.heddle.extensions.trials.script.Perturbation.Overlap;
import dev.heddle.extensions.trials.script.Perturbation.Slot;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Excerpt;
import java.util.List;
import java.util.function.Function;

/**
 * A server error for one of two requests that overlap.
 *
 * @param position the index of the failed request in the overlap
 */
record OverlapError(Script script, Overlap overlap, int position, int status) {

    /**
     * Returns a phrase that says when the error occurs. It blames the overlap only if no serial order has the error.
     *
     * @param serialRuns returns the transcript of a serial script
     */
    String circumstance(Function<Script, Transcript> serialRuns) {
        Slot failed = overlap.slots().get(position);
        Slot other = overlap.slots().get(1 - position);
        boolean areEqual = failed.send().command().equals(other.send().command());
        String partner = describe(other.send(), failed.send());

        List<Exchange> failedFirst = serialRuns.apply(inOrder(failed, other)).compared();
        if (hasErrorAt(0, failedFirst)) {
            return "even without an overlap";
        }
        if (areEqual) {
            return hasErrorAt(1, failedFirst) ? "when it is sent twice, even without an overlap"
                    : "when it overlaps with itself";
        }
        return hasErrorAt(1, serialRuns.apply(inOrder(other, failed)).compared())
                ? "when it follows " + partner + ", even without an overlap"
                : "when it overlaps with " + partner;
    }

    /** Only the statuses are needed, so the script waits for no difference to heal. */
    private Script inOrder(Slot first, Slot second) {
        return script.with(new InOrder(List.of(first, second))).with(script.waits().withHealing(0));
    }

    private boolean hasErrorAt(int index, List<Exchange> order) {
        return index < order.size() && order.get(index).status() == status;
    }

    /** Returns the name of the other request, with its body if only that tells it from the failed one. */
    private static String describe(ListedSend other, ListedSend failed) {
        return other.name().equals(failed.name()) ? Excerpt.ofValue(Secrets.mask(other.command())) : other.name();
    }
}
