package dev.heddle.harness.search.serial;

import dev.heddle.harness.inject.script.ListedSend;
import dev.heddle.harness.inject.script.Perturbation;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.invariant.outcome.FactSource;
import dev.heddle.harness.invariant.outcome.Masks;
import dev.heddle.harness.run.script.Exchange;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The behavior of a scenario's listed requests in serial runs, as plain data that workers share.
 *
 * @param run the plain serial run, at the pace of all trials
 * @param effects the sources that each write changes, by its index in the list
 * @param unchecked a sentence for each write whose effect no comparison could see
 */
record ListSurvey(SerialRun run, Masks masks, DataReset reset, Map<Integer, Set<FactSource>> effects,
        List<String> unchecked) {

    /** Returns the requests before the one with the given index. */
    List<ListedSend> before(int index) {
        return run.script().setup().subList(0, index);
    }

    Exchange exchange(int index) {
        return run.exchanges().get(index);
    }

    int size() {
        return run.exchanges().size();
    }

    /** Returns a script with the waits that the service needs. */
    Script script(List<ListedSend> setup, Perturbation perturbation) {
        return new Script(setup, perturbation, run.script().waits());
    }
}
