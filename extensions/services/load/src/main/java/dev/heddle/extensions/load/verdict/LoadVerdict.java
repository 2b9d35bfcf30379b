package dev.heddle.extensions.load.verdict;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Remark.Topic;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.Violation;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The violation of {@code recovers-under-load} in an execution, or else the evidence that the execution gives. */
public record LoadVerdict(Optional<Violation> violation, List<Remark> remarks) {
    private static final String ID = SelfCheck.RECOVERS_UNDER_LOAD.id();

    /** @param withoutFaults runs the same load for as long without faults; called only for a missed recovery */
    public static LoadVerdict of(LoadWatch watch, Supplier<LoadWatch> withoutFaults) {
        return switch (watch.result()) {
            case NOT_RECOVERED -> compare(watch, withoutFaults.get());
            case TOO_HIGH -> noting(new Remark(Topic.OVERLOADED, watch.reason()));
            case SUSTAINED -> noting();
            case RECOVERED -> noting(new Remark(Topic.CHECKED, ID));
            case ONE_WAY ->
                noting(new Remark(Topic.SOUGHT, "the recovery under load, because no request gets a reply"));
            case OPEN, UNDECIDED -> undecided(watch.reason());
        };
    }

    private static LoadVerdict compare(LoadWatch watch, LoadWatch reference) {
        if (reference.result() == LoadWatch.Result.TOO_HIGH) {
            return noting(new Remark(Topic.OVERLOADED, reference.reason()));
        }
        if (reference.result() != LoadWatch.Result.SUSTAINED) {
            return undecided("the same load fails or reaches a limit even without a fault, if it lasts as long");
        }
        // The replies may change over time anyway, as when a shop runs out of stock.
        if (watch.endsAsWellAs(reference)) {
            return noting(new Remark(Topic.CHECKED, ID));
        }
        return new LoadVerdict(Optional.of(watch.violation()), List.of());
    }

    public static LoadVerdict undecided(String reason) {
        return noting(new Remark(Topic.UNDECIDED, ID), new Remark(Topic.OBSTACLE, ID, reason));
    }

    private static LoadVerdict noting(Remark... remarks) {
        return new LoadVerdict(Optional.empty(), List.of(remarks));
    }

    /** Returns the reason why the load is too high even without faults, if it is. */
    public Optional<String> overload() {
        return Topic.OVERLOADED.textsIn(remarks).stream().findFirst();
    }

    public boolean isUndecided() {
        return !Topic.UNDECIDED.textsIn(remarks).isEmpty();
    }
}
