package dev.heddle.extensions.trials.compare;

import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.text.Quantity;
import java.util.List;
import java.util.Optional;

/**
 * A method of a stub that a trial has called more often than any serial run. A stub is a fake that returns values and
 * never changes, so only the user knows whether the call is a query or, say, a charge.
 */
record RepeatedStubCall(SelfCheck check, String method, long count, long serialCount) {
    /** Returns the first such method after an overlap or a failed call. */
    static Optional<RepeatedStubCall> in(ComparedRun run, References references) {
        Perturbation perturbation = run.script().perturbation();
        boolean isOverlap = perturbation instanceof Perturbation.Overlap;
        if (!isOverlap && !(perturbation instanceof Perturbation.FailedCall)) {
            return Optional.empty();
        }
        SelfCheck check = isOverlap ? SelfCheck.ISOLATION : SelfCheck.ATOMICITY;
        return callsIn(run.transcript()).stream().distinct()
                .map(method -> new RepeatedStubCall(
                        check, method, countOf(method, run.transcript()), mostOf(method, references)))
                .filter(RepeatedStubCall::isRepeated).findFirst();
    }

    /** A fake that changes in the serial runs is no stub, so those count none of its calls. */
    private boolean isRepeated() {
        return serialCount > 0 && count > serialCount;
    }

    private static List<String> callsIn(Transcript run) {
        return run.compared().stream().flatMap(exchange -> exchange.details().work().stubCalls().stream()).toList();
    }

    private static long countOf(String method, Transcript run) {
        return callsIn(run).stream().filter(method::equals).count();
    }

    private static long mostOf(String method, References references) {
        return references.all().stream().mapToLong(serial -> countOf(method, serial.run())).max().orElse(0);
    }

    /** Returns a question that covers this method in all requests. */
    Finding question() {
        String cause = check == SelfCheck.ISOLATION ? "when two requests overlap" : "when a call fails";
        String detail = cause + ", " + method + " is called " + Quantity.of(count, "time") + ", but at most "
                + Quantity.of(serialCount, "time") + " in a serial run; that is harmless for a query, but if the call"
                + " has an effect, let the fake record it";
        String topic = method + " is called again";
        return new Finding(new Violation(check.id(), List.of(), topic, detail), Finding.Weight.QUESTION, topic, topic);
    }
}
