package dev.heddle.harness.search.plan.random;

import java.util.List;

/**
 * The evidence that a pass still needs.
 *
 * @param withoutFaults the number of obligations that an execution without faults is likely to meet
 * @param requests the kinds of command that have not succeeded
 * @param fault true if a fault, or an upgrade, has yet to act
 * @param awaited the names of the unmet obligations, if more time is likely to meet any of them
 */
public record MissingEvidence(int withoutFaults, List<String> requests, boolean fault, List<String> awaited) {

    public static final MissingEvidence NONE = new MissingEvidence(0, List.of(), false, List.of());
}
