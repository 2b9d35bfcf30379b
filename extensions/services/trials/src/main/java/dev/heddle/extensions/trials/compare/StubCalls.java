package dev.heddle.extensions.trials.compare;

import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.text.Quantity;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The calls of stubs in a trial, compared with those in serial runs. A stub is a fake that returns values and never
 * changes, so only the user knows whether a call is a query or, say, a charge.
 *
 * @param references all serial runs
 * @param admissible those whose outcomes the trial may have, given its replies
 */
record StubCalls(ComparedRun run, List<Reference> references, List<Reference> admissible) {
    /** Returns a question about the first method that an overlap or a failed call has repeated or left out. */
    Optional<Finding> question() {
        if (!isOverlap() && !(run.script().perturbation() instanceof Perturbation.FailedCall)) {
            return Optional.empty();
        }
        return references.stream().flatMap(serial -> callsIn(serial.run(), any -> true)).distinct()
                .flatMap(method -> Stream.concat(repeated(method).stream(), leftOut(method))).findFirst();
    }

    private boolean isOverlap() {
        return run.script().perturbation() instanceof Perturbation.Overlap;
    }

    private Optional<Finding> repeated(String method) {
        long count = countOf(method, run.transcript(), any -> true);
        long most = references.stream().mapToLong(serial -> countOf(method, serial.run(), any -> true)).max().orElse(0);
        if (count <= most) {
            return Optional.empty();
        }
        return Optional.of(question(method + " is called again", method + " is called " + Quantity.of(count, "time")
                + ", but at most " + Quantity.of(most, "time")));
    }

    /** A read promises no effect, and may be answered from a cache. */
    private Stream<Finding> leftOut(String method) {
        return run.compared().stream().filter(Exchange::succeeded).map(Exchange::send).distinct()
                .filter(send -> !run.isRead(send)).flatMap(write -> leftOutBy(write, method).stream());
    }

    private Optional<Finding> leftOutBy(ListedSend write, String method) {
        Predicate<Exchange> isSuccess = exchange -> exchange.send().equals(write) && exchange.succeeded();
        long count = countOf(method, run.transcript(), isSuccess);
        long fewest = admissible.stream().mapToLong(serial -> countOf(method, serial.run(), isSuccess)).min().orElse(0);
        if (count >= fewest) {
            return Optional.empty();
        }
        return Optional.of(question(method + " is left out", write.name() + " succeeds, and meanwhile calls " + method
                + " " + Quantity.of(count, "time") + ", but at least " + Quantity.of(fewest, "time")));
    }

    private static Stream<String> callsIn(Transcript transcript, Predicate<Exchange> callers) {
        return transcript.compared().stream().filter(callers)
                .flatMap(exchange -> exchange.details().work().stubCalls().stream());
    }

    private static long countOf(String method, Transcript transcript, Predicate<Exchange> callers) {
        return callsIn(transcript, callers).filter(method::equals).count();
    }

    /** The topic names no request, so one accepting line covers the method in all of them. */
    private Finding question(String topic, String counts) {
        SelfCheck check = isOverlap() ? SelfCheck.ISOLATION : SelfCheck.ATOMICITY;
        String detail = (isOverlap() ? "when two requests overlap, " : "when a call fails, ") + counts
                + " in a serial run; that is harmless for a query, but if the call has an effect, let the fake"
                + " record it";
        return new Finding(new Violation(check.id(), List.of(), topic, detail), Finding.Weight.QUESTION, topic, topic);
    }
}
