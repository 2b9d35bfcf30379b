package dev.heddle.harness.run.compare;

import dev.heddle.harness.inject.script.Perturbation.InOrder;
import dev.heddle.harness.inject.script.Perturbation.Slot;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.invariant.outcome.Fact;
import dev.heddle.harness.invariant.outcome.FactSource;
import dev.heddle.harness.invariant.outcome.Observation;
import dev.heddle.harness.invariant.outcome.OutcomeDiff;
import dev.heddle.harness.run.script.Exchange;
import dev.heddle.harness.run.script.Transcript;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The base of the rules that accept the outcome of any one of several serial orders. */
abstract class SerialOrders implements Expectation {
    protected final ComparedRun run;

    SerialOrders(ComparedRun run) {
        this.run = run;
    }

    /** Returns true for the parts of an outcome that are compared. */
    protected boolean compares(FactSource source) {
        return true;
    }

    /** Returns true if a request's reply is part of the outcome. Only messages to actors have such replies. */
    protected boolean comparesReplyTo(Exchange exchange, References references) {
        return false;
    }

    /** Returns the reference that sends the given requests in order. */
    protected final Script inOrder(List<Slot> slots) {
        return run.script().with(new InOrder(slots));
    }

    static List<Slot> slotsOf(Script reference) {
        return ((InOrder) reference.perturbation()).slots();
    }

    @Override
    public Observation outcomeOf(Transcript transcript) {
        return transcript.last().outcome().plus(repliesOf(transcript, any -> true));
    }

    private List<Fact> repliesOf(Transcript transcript, Predicate<Exchange> wanted) {
        return transcript.compared().stream().filter(exchange -> !run.semanticsOf(exchange.send()).isHttp())
                .filter(wanted).flatMap(exchange -> exchange.details().replyFacts().stream()).toList();
    }

    /** Returns the number of moments at which the trial and all references were observed. */
    protected final int moments(References references) {
        return Stream.concat(references.runs().values().stream(), references.retimed().values().stream())
                .mapToInt(reference -> reference.observations().size())
                .reduce(run.transcript().observations().size(), Math::min);
    }

    /** Returns the difference between the trial and a reference at the moment with the given index. */
    protected final OutcomeDiff differenceAt(int moment, Transcript reference, References references) {
        Observation actual = run.transcript().observations().get(moment).outcome()
                .plus(repliesOf(run.transcript(), exchange -> comparesReplyTo(exchange, references)));
        Observation expected = reference.observations().get(moment).outcome()
                .plus(repliesOf(reference, exchange -> comparesReplyTo(exchange, references)));
        // A read cannot be sent if the reply that supplies its id has failed.
        Set<FactSource> inBoth = new HashSet<>(actual.sources());
        inBoth.retainAll(expected.sources());
        Predicate<FactSource> compared = source -> compares(source)
                && (source.kind() != FactSource.SourceKind.READ || inBoth.contains(source.whole()));
        return references.masks().difference(actual.only(compared), expected.only(compared));
    }

    protected final OutcomeDiff lastDifference(Transcript reference, References references) {
        return differenceAt(moments(references) - 1, reference, references);
    }

    /** Returns the smallest of the differences from some references, at the moment with the given index. */
    protected final OutcomeDiff smallestDifferenceAt(int moment, List<Transcript> candidates, References references) {
        return candidates.stream().map(reference -> differenceAt(moment, reference, references))
                .min(Comparator.comparingInt(OutcomeDiff::size).thenComparing(difference -> !difference.isEmpty()))
                .orElseThrow();
    }
}
