package dev.heddle.harness.run.compare;

import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.inject.script.ListedSend;
import dev.heddle.harness.inject.script.Perturbation.InOrder;
import dev.heddle.harness.inject.script.Perturbation.InOrder.Numbering;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.outcome.Counters;
import dev.heddle.harness.invariant.outcome.FactSource;
import dev.heddle.harness.invariant.outcome.FieldPath;
import dev.heddle.harness.invariant.outcome.Masks;
import dev.heddle.harness.invariant.outcome.Observation;
import dev.heddle.harness.invariant.outcome.OutcomeDiff;
import dev.heddle.harness.invariant.outcome.ReadFacts;
import dev.heddle.harness.run.script.Exchange;
import dev.heddle.harness.run.script.Transcript;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The judgment of one run of a script. It runs nothing itself: its caller supplies each reference that it asks for, and
 * may share these between comparisons.
 */
public final class Comparison {

    private final Expectation expectation;
    private final List<ListedSend> setup;
    private final Transcript trial;
    private final Masks given;
    private final Map<Script, Transcript> runs;

    /**
     * @param given the masks that are known in advance
     * @param runs the transcripts of references so far, to which the caller adds
     */
    public Comparison(Script script, Transcript trial, Known given, Map<Script, Transcript> runs) {
        this.given = given.masks;
        this.runs = runs;
        this.trial = trial;
        setup = script.setup();
        expectation = Expectation.of(new ComparedRun(script, trial, given.list));
    }

    /** The facts that are known before any reference has run. */
    public record Known(RequestList list, Masks masks) {}

    /** Returns the reference that must run next, or empty if the comparison is decided. */
    public Optional<Script> nextReference() {
        List<Script> needed = new ArrayList<>(expectation.references());
        if (needed.isEmpty() || anyReferenceFailed() || expectation.isMetBy(references())) {
            return Optional.empty();
        }
        needed.addAll(expectation.references().stream().map(Comparison::repetitionOf).toList());
        needed.addAll(expectation.retimedReferences());
        closestOrder().ifPresent(order -> {
            needed.add(renumbered(order, Numbering.SEQUENCES_ADVANCED));
            if (!possibleCounters(order).isEmpty()) {
                needed.add(renumbered(order, Numbering.COUNTERS_ADVANCED));
            }
        });
        return needed.stream().filter(reference -> !runs.containsKey(reference)).findFirst();
    }

    private static Script repetitionOf(Script reference) {
        return reference.with(reference.waits().withShift(Script.Waits.SHIFT_SECONDS));
    }

    private static Script renumbered(Script order, Numbering numbering) {
        return order.with(new InOrder(SerialOrders.slotsOf(order)).with(numbering));
    }

    /** Returns the fields in which the trial differs from a serial order, and which a counter may have filled. */
    private List<FieldPath> possibleCounters(Script order) {
        Observation actual = expectation.outcomeOf(trial);
        Observation serial = expectation.outcomeOf(runOf(order));
        return given.difference(actual, serial).changedValues().stream()
                .filter(field -> Counters.mayNumberRows(field, actual) && Counters.mayNumberRows(field, serial))
                .toList();
    }

    /** Returns the serial order that is most like the trial, among those that differ from it in some field. */
    private Optional<Script> closestOrder() {
        Function<Script, OutcomeDiff> difference =
                order -> given.difference(expectation.outcomeOf(trial), expectation.outcomeOf(runOf(order)));
        return expectation.references().stream()
                .filter(script -> script.perturbation() instanceof InOrder order && !order.slots().isEmpty())
                .filter(order -> completeRun(order).isPresent() && !difference.apply(order).changedValues().isEmpty())
                .min(Comparator.comparingInt(order -> difference.apply(order).size()));
    }

    private boolean anyReferenceFailed() {
        return expectation.references().stream().flatMap(reference -> Stream.of(reference, repetitionOf(reference)))
                .anyMatch(reference -> runs.containsKey(reference) && !runOf(reference).isComplete());
    }

    /** Returns the references that have run, with the masks that their repetitions have revealed. */
    private References references() {
        Map<Script, Transcript> complete = new LinkedHashMap<>();
        Masks masks = given;
        for (Script reference : expectation.references()) {
            completeRun(reference).ifPresent(run -> complete.put(reference, run));
            Optional<Transcript> repetition = completeRun(repetitionOf(reference));
            if (complete.containsKey(reference) && repetition.isPresent()) {
                masks = masks.learnFrom(
                        expectation.outcomeOf(complete.get(reference)), expectation.outcomeOf(repetition.get()));
            }
        }
        Map<Script, Transcript> retimed = new LinkedHashMap<>();
        expectation.retimedReferences()
                .forEach(reference -> completeRun(reference).ifPresent(run -> retimed.put(reference, run)));
        return new References(complete, retimed, withSerialNumbers(withDurations(masks, retimed)));
    }

    /** Adds masks for the fields that depend on the time between two requests, such as the length of a rental. */
    private Masks withDurations(Masks masks, Map<Script, Transcript> retimed) {
        Masks all = masks;
        for (Script order : retimed.keySet()) {
            all = learnFromVariant(all, order.with(new InOrder(SerialOrders.slotsOf(order))), order);
        }
        return all;
    }

    /**
     * Adds masks for the fields that are computed from a sequence, or from a counter in memory. Their values depend on
     * the order in which they are taken, and a rollback leaves a gap, even among serializable transactions.
     */
    private Masks withSerialNumbers(Masks masks) {
        if (closestOrder().isEmpty()) {
            return masks;
        }
        Script order = closestOrder().get();
        Masks ofSequences = withRenumberedFields(masks, order, Numbering.SEQUENCES_ADVANCED);
        return usesCounter(order) ? withRenumberedFields(ofSequences, order, Numbering.COUNTERS_ADVANCED) : ofSequences;
    }

    private boolean usesCounter(Script order) {
        Optional<Observation> advanced =
                completeRun(renumbered(order, Numbering.COUNTERS_ADVANCED)).map(expectation::outcomeOf);
        Observation serial = expectation.outcomeOf(runOf(order));
        return advanced.isPresent() && possibleCounters(order).stream()
                .anyMatch(field -> Counters.hasAdvanced(field, serial, advanced.get()));
    }

    private Masks withRenumberedFields(Masks masks, Script order, Numbering numbering) {
        Observation actual = expectation.outcomeOf(trial);
        Observation serial = expectation.outcomeOf(runOf(order));
        SortedSet<FieldPath> fields = new TreeSet<>(masks.fields());
        // A sequence never gives a number twice, unlike max(id) + 1.
        learnFromVariant(masks, order, renumbered(order, numbering)).fields().stream()
                .filter(field -> actual.duplicatesIn(field) <= serial.duplicatesIn(field)).forEach(fields::add);
        return new Masks(fields, masks.sources());
    }

    /** Adds masks for the fields that differ in a variant of a serial order, if both have the same statuses. */
    private Masks learnFromVariant(Masks masks, Script order, Script variant) {
        if (completeRun(order).isEmpty() || completeRun(variant).isEmpty()) {
            return masks;
        }
        if (disagreement(runOf(order).compared(), runOf(variant).compared()).isPresent()) {
            return masks;
        }
        // A read with a literal id gets 404 if its row has another number. That must not hide a 404 in the trial.
        Predicate<FactSource> isData = source -> !source.part().equals(ReadFacts.STATUS);
        return masks.learnFieldsFrom(expectation.outcomeOf(runOf(order)).only(isData),
                expectation.outcomeOf(runOf(variant)).only(isData));
    }

    /** Returns true if the trial has tested nothing, because its requests fail even one after another. */
    public boolean isVacuous() {
        Stream<Transcript> serial = expectation.references().stream().flatMap(script -> completeRun(script).stream());
        return expectation instanceof Isolation && Stream.concat(Stream.of(trial), serial)
                .flatMap(run -> run.compared().stream()).noneMatch(Exchange::succeeded);
    }

    /** Returns true if a request gets a server error even as the first of a serial order, so no overlap is to blame. */
    public boolean failsOnItsOwn(ListedSend send) {
        return runs.entrySet().stream()
                .filter(run -> run.getKey().setup().equals(setup) && run.getKey().perturbation() instanceof InOrder)
                .flatMap(run -> run.getValue().compared().stream().limit(1))
                .anyMatch(first -> first.send().equals(send) && first.fate() == Exchange.Fate.FAILED);
    }

    private Transcript runOf(Script reference) {
        return Objects.requireNonNull(runs.get(reference), "the reference has not run");
    }

    private Optional<Transcript> completeRun(Script script) {
        return Optional.ofNullable(runs.get(script)).filter(Transcript::isComplete);
    }

    /** Returns the reason why the references cannot serve as a specification, if there is one. */
    public Optional<String> obstacle() {
        if (expectation.references().isEmpty() || expectation.isMetBy(references())) {
            return Optional.empty();
        }
        if (anyReferenceFailed()) {
            return Optional.of("a serial run of the same requests did not complete");
        }
        return expectation.references().stream()
                .flatMap(reference -> disagreement(runOf(reference).compared(),
                        runOf(repetitionOf(reference)).compared()).stream())
                .findFirst();
    }

    /** Describes the first request that ends differently in two runs of the same requests, if there is one. */
    public static Optional<String> disagreement(List<Exchange> run, List<Exchange> repetition) {
        return IntStream.range(0, Math.min(run.size(), repetition.size()))
                .filter(i -> !run.get(i).endsLike(repetition.get(i)))
                .mapToObj(i -> "'" + run.get(i).send().name() + "' " + run.get(i).result() + " in one serial run, and "
                        + repetition.get(i).result() + " in another")
                .findFirst();
    }

    /** Returns the finding, if the outcome is not that of any reference. No reference may be missing. */
    public Optional<Finding> finding() {
        assert nextReference().isEmpty() : "the comparison is not decided";
        if (expectation.references().isEmpty() || expectation.isMetBy(references()) || obstacle().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(expectation.findingGiven(references()));
    }

    /** Returns the names of the reads whose replies differ from those of some reference. */
    public List<String> differingReads() {
        References known = references();
        return known.runs().values().stream()
                .map(run -> known.masks().difference(expectation.outcomeOf(trial), expectation.outcomeOf(run)))
                .flatMap(difference -> difference.sources().stream())
                .filter(source -> source.kind() == FactSource.SourceKind.READ).map(FactSource::name).distinct()
                .toList();
    }

    public Masks masks() {
        return references().masks();
    }
}
