package dev.heddle.extensions.trials.compare;

import dev.heddle.extensions.trials.outcome.Counters;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.FieldPath;
import dev.heddle.extensions.trials.outcome.Masks;
import dev.heddle.extensions.trials.outcome.Observation;
import dev.heddle.extensions.trials.outcome.OutcomeDiff;
import dev.heddle.extensions.trials.outcome.ReadFacts;
import dev.heddle.extensions.trials.play.CallRecord;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.HoldPoint;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Perturbation.InOrder;
import dev.heddle.extensions.trials.script.Perturbation.InOrder.Numbering;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Leniency;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The judgment of one run of a script. It runs nothing itself: its caller supplies each reference that it asks for, and
 * may share these between comparisons.
 */
public final class Comparison {
    /**
     * The further serial runs for a service that chooses at random. Two requests that each take a branch one time in
     * ten take it in none of these runs with a probability of 1 to 2%.
     */
    private static final int MAX_VARIATIONS = 24;

    private final ComparedRun compared;
    private final Expectation expectation;
    private final Script script;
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
        this.script = script;
        this.trial = trial;
        compared = new ComparedRun(script, trial, given.list);
        expectation = Expectation.of(compared);
    }

    /** The facts that are known before any reference has run. */
    public record Known(RequestList list, Masks masks) {}

    /** Returns the reference that must run next, or empty if the comparison is decided. */
    public Optional<Script> nextReference() {
        List<Script> needed = new ArrayList<>(expectation.references());
        if (needed.isEmpty() || anyReferenceFailed() || isExplainedBy(references())) {
            return Optional.empty();
        }
        needed.addAll(expectation.comparedReferences().stream().map(Comparison::repetitionOf).toList());
        needed.addAll(variations());
        needed.addAll(expectation.retimedReferences());
        closestOrder().ifPresent(order -> {
            needed.add(renumbered(order, Numbering.SEQUENCES_ADVANCED));
            if (!possibleCounters(order).isEmpty()) {
                needed.add(renumbered(order, Numbering.COUNTERS_ADVANCED));
            }
        });
        slowedOverlap().ifPresent(overlap -> needed.addAll(List.of(overlap, prolonged(overlap))));
        needed.addAll(expectation.followUps());
        return needed.stream().filter(reference -> !runs.containsKey(reference)).findFirst();
    }

    private boolean isExplainedBy(References references) {
        return expectation.isMetBy(references) && stubQuestion(references).isEmpty();
    }

    private Optional<Finding> stubQuestion(References references) {
        return new StubCalls(compared, references.all(), expectation.admissible(references)).question();
    }

    private static Script repetitionOf(Script reference) {
        return reference.with(reference.waits().with(Script.Variation.SHIFTED));
    }

    /** Returns the further repetitions of the references, in turn, if the service chooses at random. */
    private List<Script> variations() {
        List<Script> choosing = expectation.comparedReferences().stream()
                .filter(reference -> completeRun(reference).filter(this::choosesAtRandom).isPresent()).toList();
        return IntStream.rangeClosed(1, choosing.isEmpty() ? 0 : MAX_VARIATIONS).mapToObj(number -> {
            Script reference = choosing.get(number % choosing.size());
            boolean choosesInSql = runOf(reference).exchanges().flatMap(exchange -> exchange.details().calls().stream())
                    .anyMatch(CallRecord::choosesAtRandom);
            return reference.with(reference.waits()
                    .with(new Script.Variation(Script.Waits.SHIFT_SECONDS + number, choosesInSql ? number : 0)));
        }).toList();
    }

    private boolean choosesAtRandom(Transcript run) {
        return run.exchanges().anyMatch(Exchange::choosesAtRandom);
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
        Masks masks = given;
        List<Script> variations = variations();
        List<Script> otherChoices = new ArrayList<>();
        for (Reference reference : completed(expectation.comparedReferences())) {
            List<Script> repetitions = new ArrayList<>(List.of(repetitionOf(reference.script())));
            variations.stream().filter(other -> other.perturbation().equals(reference.script().perturbation()))
                    .forEach(repetitions::add);
            List<Observation> outcomes = Stream.concat(Stream.of(reference), completed(repetitions).stream())
                    .map(serial -> expectation.outcomeOf(serial.run())).toList();
            if (choosesAtRandom(reference.run())) {
                masks = new Choices(outcomes).addMasksTo(masks, runs.keySet().containsAll(variations));
                otherChoices.addAll(repetitions);
            } else if (outcomes.size() > 1) {
                masks = masks.learnFrom(outcomes.get(0), outcomes.get(1));
            }
        }
        List<Reference> retimed = completed(expectation.retimedReferences());
        return new References(completed(expectation.references()), retimed, completed(otherChoices),
                withSerialNumbers(withOwnDurations(withDurations(masks, retimed))));
    }

    private List<Reference> completed(List<Script> scripts) {
        return scripts.stream().flatMap(script -> completeRun(script).map(run -> new Reference(script, run)).stream())
                .toList();
    }

    /** Adds masks for the fields that depend on the time between two requests, such as the length of a rental. */
    private Masks withDurations(Masks masks, List<Reference> retimed) {
        Masks all = masks;
        for (Reference order : retimed) {
            all = learnFromVariant(all, order.script().with(new InOrder(order.slots())), order.script());
        }
        return all;
    }

    /** Returns an overlap with a hold, if a number in the trial may be larger because a request has taken longer. */
    private Optional<Script> slowedOverlap() {
        Optional<Script> order = closestOrder();
        if (!(script.perturbation() instanceof Perturbation.Overlap overlap) || order.isEmpty()) {
            return Optional.empty();
        }
        Transcript serial = runOf(order.get());
        if (given.difference(expectation.outcomeOf(trial), expectation.outcomeOf(serial)).largerNumbers().isEmpty()) {
            return Optional.empty();
        }
        List<HoldPoint> points = completeRun(expectation.references().get(0))
                .map(first -> first.compared().get(0).details().points()).orElse(List.of());
        return overlap.hold().or(() -> points.stream().skip(points.size() / 2).findFirst())
                .map(point -> script.with(overlap.holding(Optional.of(point))));
    }

    private static Script prolonged(Script overlap) {
        return overlap.with(new Perturbation.ProlongedOverlap((Perturbation.Overlap) overlap.perturbation()));
    }

    /** Adds masks for the numbers that grow if the same overlap takes longer, such as the time that a search took. */
    private Masks withOwnDurations(Masks masks) {
        Optional<Transcript> usual = slowedOverlap().flatMap(this::completeRun);
        Optional<Transcript> longer = slowedOverlap().map(Comparison::prolonged).flatMap(this::completeRun);
        if (usual.isEmpty() || longer.isEmpty()
                || disagreement(usual.get().compared(), longer.get().compared()).isPresent()) {
            return masks;
        }
        return masks.withFields(masks
                .difference(expectation.outcomeOf(longer.get()), expectation.outcomeOf(usual.get())).largerNumbers());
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
        Masks linked = completeRun(renumbered(order, Numbering.SEQUENCES_ADVANCED)).map(advanced -> masks
                .learnLinksFrom(expectation.outcomeOf(runOf(order)), expectation.outcomeOf(advanced))).orElse(masks);
        Masks ofSequences = withRenumberedFields(linked, order, Numbering.SEQUENCES_ADVANCED);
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
        // A sequence never gives a number twice, unlike max(id) + 1.
        return masks.withFields(learnFromVariant(masks, order, renumbered(order, numbering)).fields().stream()
                .filter(field -> actual.duplicatesIn(field) <= serial.duplicatesIn(field)).toList());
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
        Observation varied = expectation.outcomeOf(runOf(variant)).only(isData);
        // The variant may have made other random choices too. Only its difference from the nearest run is its own.
        Stream<Script> equalRuns = Stream.concat(Stream.of(order),
                variations().stream().filter(other -> other.perturbation().equals(order.perturbation())));
        return completed(equalRuns.toList()).stream()
                .map(serial -> masks.learnFieldsFrom(expectation.outcomeOf(serial.run()).only(isData), varied))
                .min(Comparator.comparingInt(learned -> learned.fields().size())).orElseThrow();
    }

    /** Returns true if the trial has tested nothing, because its requests always fail, and write nothing. */
    public boolean isVacuous() {
        Stream<Transcript> serial = expectation.references().stream().flatMap(script -> completeRun(script).stream());
        return expectation instanceof Isolation && Stream.concat(Stream.of(trial), serial)
                .flatMap(run -> run.compared().stream()).allMatch(Exchange::isFutile);
    }

    /** Returns true if a request gets a server error even as the first of a serial order, so no overlap is to blame. */
    public boolean failsOnItsOwn(ListedSend send) {
        return runs.entrySet().stream()
                .filter(run -> run.getKey().setup().equals(script.setup())
                        && run.getKey().perturbation() instanceof InOrder)
                .flatMap(run -> run.getValue().compared().stream().limit(1))
                .anyMatch(first -> first.send().equals(send) && first.fate() == Exchange.Fate.FAILED);
    }

    private Transcript runOf(Script reference) {
        return Objects.requireNonNull(runs.get(reference), "the reference has not run");
    }

    private Optional<Transcript> completeRun(Script reference) {
        return Optional.ofNullable(runs.get(reference)).filter(Transcript::isComplete);
    }

    /** Returns the reason why the references cannot serve as a specification, if there is one. */
    public Optional<String> obstacle() {
        if (expectation.references().isEmpty() || isExplainedBy(references())) {
            return Optional.empty();
        }
        if (anyReferenceFailed()) {
            return Optional.of("a serial run of the same requests did not complete");
        }
        return expectation.comparedReferences().stream()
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

    /** Returns the first of the {@link #findings}, which is a failure if any is. */
    public Optional<Finding> finding() {
        return findings().stream().min(Comparator.comparing(Finding::weight));
    }

    /** Returns the findings, if the outcome is not that of any reference. No reference may be missing. */
    public List<Finding> findings() {
        assert nextReference().isEmpty() : "the comparison is not decided";
        if (expectation.references().isEmpty() || obstacle().isPresent()) {
            return List.of();
        }
        References known = references();
        if (expectation.isMetBy(known)) {
            return stubQuestion(known).stream().toList();
        }
        Map<Script, Transcript> followUps = new HashMap<>();
        completed(expectation.followUps()).forEach(followUp -> followUps.put(followUp.script(), followUp.run()));
        return expectation.findingsGiven(known, followUps);
    }

    /** Returns the names of the requests whose replies differ from those of some reference. */
    public List<String> differingReads() {
        References known = references();
        return known.plain().stream().map(reference -> expectation.outcomeOf(reference.run()))
                .map(expected -> known.masks().difference(expectation.outcomeOf(trial), expected))
                .flatMap(difference -> difference.sources().stream())
                .filter(source -> source.kind().isReply()).map(FactSource::name).distinct()
                .toList();
    }

    public Masks masks() {
        return references().masks();
    }

    /** Returns the masks and the other exceptions under which the outcome has been compared. */
    public List<Leniency> leniencies() {
        References known = references();
        List<Leniency> all = new ArrayList<>(known.masks().leniencies());
        if (!expectation.references().isEmpty() && expectation.isMetBy(known)) {
            all.addAll(expectation.leniencies(known));
        }
        return all;
    }
}
