package dev.heddle.extensions.trials.check;

import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.HoldPoint;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Perturbation.FailedCall;
import dev.heddle.extensions.trials.script.Perturbation.Overlap;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.run.replay.NearbySearch;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The variants of a script that hold its request, or make it fail, at each of the points that the request has now. A
 * fix often removes the call that a script names, and may only move the bug. So a script passes only if they all do.
 */
record ScriptVariants(Script script, Transcript missed) {
    private static final int MAX_VARIANTS = NearbySearch.EXECUTIONS - 1;

    /** If a script holds its request at a line, returns one that waits for a line that never comes. */
    static Optional<Script> withoutHeldLine(Script script) {
        if (script.perturbation() instanceof Overlap overlap
                && overlap.hold().filter(HoldPoint.AtLine.class::isInstance).isPresent()) {
            return Optional.of(script.with(overlap.holding(Optional.of(new HoldPoint.AtLine("nowhere", 1)))));
        }
        return Optional.empty();
    }

    List<Script> all() {
        return variants().stream().map(script::with).toList();
    }

    private List<Perturbation> variants() {
        Exchange.Details request = missed.compared().get(0).details();
        Perturbation original = script.perturbation();
        if (original instanceof Overlap overlap) {
            Stream<Optional<HoldPoint>> holds = request.points().stream().limit(MAX_VARIANTS).map(Optional::of);
            return Stream.concat(holds, Stream.of(Optional.<HoldPoint>empty())).<Perturbation>map(overlap::holding)
                    .toList();
        }
        FailedCall failed = (FailedCall) original;
        return request.calls().stream()
                .filter(call -> call.isOfRequest() && call.movesFor(failed.fault()).contains(failed.move()))
                .limit(MAX_VARIANTS)
                .<Perturbation>map(call -> new FailedCall(failed.send(), failed.fault(), failed.move(), call.id()))
                .toList();
    }
}
