package dev.heddle.harness.search.ledger;

import dev.heddle.harness.inject.fault.CallFault;
import java.util.Comparator;

/** Something that trials are to show. Claims are plain data, so that the ledgers of several processes add up. */
public sealed interface Claim extends Comparable<Claim> {
    /** Returns the name in messages and waivers, or an empty string if a search has only one claim of this type. */
    default String subject() {
        return "";
    }

    @Override
    default int compareTo(Claim other) {
        if (getClass() != other.getClass()) {
            return getClass().getName().compareTo(other.getClass().getName());
        }
        return subject().compareTo(other.subject());
    }

    /** The survey has listed the calls that the sweep can make fail, which may be none. */
    record CallsListed() implements Claim {}

    /** A kind of request has succeeded in a survey of the sweep, which therefore knows its calls. */
    record Served(String subject) implements Claim {}

    /** A kind of listed request has succeeded in a serial run, so that the comparisons know its calls. */
    record ServedInOrder(String subject) implements Claim {}

    /**
     * A call fails in one way. This is a cell of the {@link Matrix}.
     *
     * @param variant tells several trials of the same call and fault apart; usually an empty string
     */
    record CallFails(Matrix.Row row, CallFault fault, String variant) implements Claim {
        private static final Comparator<CallFails> ORDER = Comparator.comparing(CallFails::row)
                .thenComparing(CallFails::fault).thenComparing(CallFails::variant);

        @Override
        public String subject() {
            return row.site().words();
        }

        @Override
        public int compareTo(Claim other) {
            return other instanceof CallFails cell ? ORDER.compare(this, cell) : Claim.super.compareTo(other);
        }
    }

    /** Requests arrive in bursts, without faults. */
    record Bursts() implements Claim {}

    /** The listed requests have run in order, and equal runs end alike, so that they can serve as a specification. */
    record SerialRuns() implements Claim {}

    /** Two listed requests overlap, and their outcome is compared with those of the serial orders. */
    record Overlapped(String first, String second) implements Claim {
        @Override
        public String subject() {
            return first + " with " + second;
        }
    }

    /** The system restarts after a listed write, and its outcome is compared with that of a run without the restart. */
    record Restarted(String write) implements Claim {
        @Override
        public String subject() {
            return "restart after " + write;
        }
    }

    /** The outcome shows some effect of a listed request that writes, so that a comparison can see it go wrong. */
    record EffectVisible(String subject) implements Claim {}

    /** All trials in a batch of comparisons have run, including those that follow from the planned ones. */
    record ComparisonBatch(long number) implements Claim {
        @Override
        public int compareTo(Claim other) {
            return other instanceof ComparisonBatch batch ? Long.compare(number, batch.number)
                    : Claim.super.compareTo(other);
        }
    }

    /** The system keeps up with the scenario's load if nothing fails. */
    record LoadWithoutFaults() implements Claim {}

    /** @param subject the faults that happen under the scenario's load, such as {@code db stays slow} */
    record UnderLoad(String subject) implements Claim {}
}
