package dev.heddle.harness.search;

import java.util.List;

/**
 * The evidence that a pass still needs, as far as a particular execution can supply it.
 *
 * @param withoutFaults the number of obligations that an execution without faults is likely to meet
 * @param requests the kinds of command that have not succeeded
 * @param fault true if a fault, or an upgrade, has yet to act
 */
public record MissingEvidence(int withoutFaults, List<String> requests, boolean fault) {
    public static final MissingEvidence NONE = new MissingEvidence(0, List.of(), false);
}
