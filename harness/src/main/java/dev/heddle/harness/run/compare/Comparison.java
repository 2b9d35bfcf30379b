package dev.heddle.harness.run.compare;

import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.inject.script.Perturbation;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.outcome.FactSource;
import dev.heddle.harness.invariant.outcome.Masks;
import dev.heddle.harness.run.script.Exchange;
import dev.heddle.harness.run.script.Transcript;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The judgment of one run of a script. It runs nothing itself: its caller supplies each reference that it asks for, and
 * may share these between comparisons.
 */
public final class Comparison {

    private final Expectation expectation;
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
        return needed.stream().filter(reference -> !runs.containsKey(reference)).findFirst();
    }

    private static Script repetitionOf(Script reference) {
        return reference.with(reference.waits().withShift(Script.Waits.SHIFT_SECONDS));
    }

    private boolean anyReferenceFailed() {
        return expectation.references().stream().flatMap(reference -> Stream.of(reference, repetitionOf(reference)))
                .anyMatch(reference -> runs.containsKey(reference) && !runs.get(reference).isComplete());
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
        return new References(complete, retimed, withDurations(masks, retimed));
    }

    /** Adds masks for the fields that depend on the time between two requests, such as the length of a rental. */
    private Masks withDurations(Masks masks, Map<Script, Transcript> retimed) {
        Masks all = masks;
        for (Map.Entry<Script, Transcript> run : retimed.entrySet()) {
            Script paced = run.getKey().with(new Perturbation.InOrder(SerialOrders.slotsOf(run.getKey())));
            Optional<Transcript> other = completeRun(paced)
                    .filter(serial -> disagreement(serial.compared(), run.getValue().compared()).isEmpty());
            if (other.isPresent()) {
                all = all.learnFieldsFrom(expectation.outcomeOf(other.get()), expectation.outcomeOf(run.getValue()));
            }
        }
        return all;
    }

    /** Returns true if the trial has tested nothing, because its requests fail even one after another. */
    public boolean isVacuous() {
        Stream<Transcript> serial = expectation.references().stream().flatMap(script -> completeRun(script).stream());
        return expectation instanceof Isolation && Stream.concat(Stream.of(trial), serial)
                .flatMap(run -> run.compared().stream()).noneMatch(Exchange::succeeded);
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
                .flatMap(reference -> disagreement(runs.get(reference).compared(),
                        runs.get(repetitionOf(reference)).compared()).stream())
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
