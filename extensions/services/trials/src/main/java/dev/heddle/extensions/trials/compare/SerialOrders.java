package dev.heddle.extensions.trials.compare;

import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.FieldPath;
import dev.heddle.extensions.trials.outcome.Observation;
import dev.heddle.extensions.trials.outcome.OutcomeDiff;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Perturbation.InOrder;
import dev.heddle.extensions.trials.script.Perturbation.Slot;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.invariant.Leniency;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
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

    /** Returns the requests whose replies are compared with those in a reference. */
    protected List<Slot> comparedReplies(Reference reference, References references) {
        return List.of();
    }

    /** Returns the exchange that a request of the perturbation has had in the trial. */
    protected Exchange exchangeOf(Slot slot) {
        return run.compared().get(0);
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
        Stream<Exchange> writes = transcript.compared().stream().filter(exchange -> !run.isRead(exchange.send()));
        return transcript.last().outcome().plus(ComparedRun.repliesOf(writes))
                .plus(ComparedRun.repliesOf(transcript.last().probes().stream()));
    }

    /** Returns the number of moments at which the trial and all references were observed. */
    protected final int moments(References references) {
        return references.all().stream().mapToInt(reference -> reference.run().observations().size())
                .reduce(run.transcript().observations().size(), Math::min);
    }

    /** Returns the difference between the trial and a reference at the moment with the given index. */
    protected final OutcomeDiff differenceAt(int moment, Reference reference, References references) {
        List<Slot> replying = comparedReplies(reference, references);
        Set<FieldPath> divided = dividedCounts(reference, references);
        Observation actual = run.transcript().observations().get(moment).outcome()
                .plus(repliesWithout(divided, replying.stream().map(this::exchangeOf).toList()));
        Observation expected = reference.run().observations().get(moment).outcome()
                .plus(repliesWithout(divided, reference.exchangesOf(replying)));
        if (moment == moments(references) - 1) {
            actual = actual.plus(ComparedRun.probeReplies(run.transcript(), reference.run()));
            expected = expected.plus(ComparedRun.probeReplies(reference.run(), run.transcript()));
        }
        // A read cannot be sent if the reply that supplies its id has failed.
        Set<FactSource> inBoth = new HashSet<>(actual.sources());
        inBoth.retainAll(expected.sources());
        Predicate<FactSource> compared = source -> compares(source)
                && (source.kind() != FactSource.SourceKind.READ || inBoth.contains(source.whole()));
        // A harmless difference in the values of private fields must not hide one in the times or the links of others.
        Predicate<FactSource> isPrivate = source -> source.kind() == FactSource.SourceKind.PRIVATE_STATE;
        Predicate<FactSource> visible = compared.and(isPrivate.negate());
        return references.masks().difference(actual.only(visible), expected.only(visible)).plus(references.masks()
                .difference(actual.only(compared.and(isPrivate)), expected.only(compared.and(isPrivate))));
    }

    /** Returns the fields of the compared replies that count {@link DividedWork}. */
    protected final Set<FieldPath> dividedCounts(Reference reference, References references) {
        List<Slot> replying = comparedReplies(reference, references);
        return DividedWork.fields(replying.stream().map(this::exchangeOf).toList(), reference.exchangesOf(replying));
    }

    private static List<Fact> repliesWithout(Set<FieldPath> fields, List<Exchange> exchanges) {
        return ComparedRun.repliesOf(exchanges.stream()).stream().map(fact -> fact.without(fields::contains)).toList();
    }

    protected final OutcomeDiff lastDifference(Reference reference, References references) {
        return differenceAt(moments(references) - 1, reference, references);
    }

    /** Returns the first of some references that has the trial's last outcome. */
    protected final Optional<Reference> firstMatch(List<Reference> candidates, References references) {
        return candidates.stream().filter(reference -> lastDifference(reference, references).isEmpty()).findFirst();
    }

    @Override
    public List<Leniency> leniencies(References references) {
        String request = run.compared().get(0).send().name();
        return firstMatch(references.all(), references).flatMap(references::ruleFor).map(rule -> rule.of(request))
                .stream().toList();
    }
}
