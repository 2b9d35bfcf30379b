package dev.heddle.extensions.trials.outcome;

import dev.heddle.harness.invariant.Leniency;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The evidence by which two outcomes that are not identical count as equal. Without any, only the clock's own readings
 * are ignored, and new ids may be renamed. All else must be learned from serial runs that differ in it too.
 *
 * @param fields the fields that differ between equal runs, such as salts. A mask still tells a value from null.
 * @param sources the sources that differ between equal runs even in their number of facts
 * @param movingTimes the fields whose times move with the clock, and so are compared by their distance from it
 * @param unlinked the fields that look as if they referred to a key, but do not follow its sequence
 */
public record Masks(SortedSet<FieldPath> fields, SortedSet<FactSource> sources, SortedSet<FieldPath> movingTimes,
        SortedSet<FieldPath> unlinked) {
    /** The masks before any run has been repeated. */
    public static final Masks BUILT_IN = new Masks(new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());

    /** Returns these masks, and those that make two runs of the same requests equal. */
    public Masks learnFrom(Observation run, Observation repetition) {
        Masks ofFields = learnFieldsFrom(run, repetition);
        return new Masks(ofFields.fields, union(sources, ofFields.difference(run, repetition).sources()),
                ofFields.movingTimes, unlinked);
    }

    /** Returns these masks, and those for the fields that have other values in two runs. */
    public Masks learnFieldsFrom(Observation run, Observation other) {
        Masks masks = withTimesThatMove(run, other);
        // One kind of difference may hide another.
        SortedSet<FieldPath> varying = masks.difference(run, other).changedValues();
        while (!masks.fields.containsAll(varying)) {
            masks = masks.withFields(varying);
            varying = masks.difference(run, other).changedValues();
        }
        return masks;
    }

    private Masks withTimesThatMove(Observation run, Observation other) {
        OutcomeDiff difference = difference(run, other);
        SortedMap<FieldPath, List<String>> old = difference.missingValues();
        SortedSet<FieldPath> moved = difference.changedValues();
        moved.removeIf(path -> old.getOrDefault(path, List.of()).stream().noneMatch(Masking::hasTime));
        return new Masks(fields, sources, union(movingTimes, moved), unlinked);
    }

    public Masks withFields(Collection<FieldPath> more) {
        return new Masks(union(fields, more), sources, movingTimes, unlinked);
    }

    public Masks withSources(Collection<FactSource> more) {
        return new Masks(fields, union(sources, more), movingTimes, unlinked);
    }

    /** Returns these masks, without the links between ids that do not hold once the sequences have been advanced. */
    public Masks learnLinksFrom(Observation run, Observation advanced) {
        Map<FieldPath, FieldPath> confirmed = new KeyLinks(advanced).links();
        List<FieldPath> refuted = new KeyLinks(run).links().entrySet().stream()
                .filter(link -> !link.getValue().equals(confirmed.get(link.getKey()))).map(Map.Entry::getKey).toList();
        return new Masks(fields, sources, movingTimes, union(unlinked, refuted));
    }

    /** Returns the masks for two moments of one run, in which only a write changes a stored time or a table. */
    public Masks withinRun() {
        Predicate<FactSource> isStored = source -> source.kind().isStored();
        SortedSet<FactSource> unstable = new TreeSet<>(sources);
        unstable.removeIf(isStored);
        SortedSet<FieldPath> times = new TreeSet<>(movingTimes);
        times.removeIf(path -> isStored.test(path.source()));
        return new Masks(fields, unstable, times, unlinked);
    }

    /** Returns these masks without those that a random choice may have caused. */
    public Masks onlyOfTimes() {
        return new Masks(new TreeSet<>(), new TreeSet<>(), movingTimes, unlinked);
    }

    private static <T> SortedSet<T> union(SortedSet<T> some, Collection<T> more) {
        SortedSet<T> all = new TreeSet<>(some);
        all.addAll(more);
        return all;
    }

    /** Returns the names of the fields and sources that are not compared at all. */
    public List<String> names() {
        Stream<String> ofFields =
                fields.stream().filter(path -> !sources.contains(path.source())).map(FieldPath::words);
        return Stream.concat(sources.stream().map(source -> source.nameOf("*")), ofFields).toList();
    }

    public List<Leniency> leniencies() {
        Stream<String> times = movingTimes.stream().filter(path -> !fields.contains(path)).map(FieldPath::words);
        return Stream.concat(names().stream().map(Leniency.Rule.VARYING_FIELD::of),
                times.map(Leniency.Rule.MOVING_TIME::of)).toList();
    }

    /** Returns true if something that is not masked has changed since the starting state. */
    public boolean showsChange(Observation outcome) {
        return !change(outcome).isEmpty();
    }

    /** Returns true for a reply that is more than an acknowledgement: it has a number, or several compared values. */
    public boolean hasData(Observation reply) {
        List<String> values = comparedValues(reply);
        return values.size() > 1 || values.stream().anyMatch(value -> value.matches("\"?-?\\d+([. ].*)?\"?"));
    }

    /** Returns the values in a reply that are compared as they are, without its status or its class. */
    public List<String> comparedValues(Observation reply) {
        return change(reply)
                .ignoring(path -> path.field().equals(ReadFacts.STATUS) || path.field().equals(ReadFacts.KIND))
                .extraValues().values().stream().flatMap(List::stream).filter(value -> !value.matches("\"?<\\w+>\"?"))
                .toList();
    }

    /** Returns the difference between an outcome and its starting state. */
    public OutcomeDiff change(Observation outcome) {
        return difference(outcome, outcome.only(any -> false));
    }

    /**
     * Returns the facts in which an outcome differs from a reference, with their masks. The result has only the
     * plainest kind of difference: in the values, or else in the times that move, or else in the links between records.
     */
    public OutcomeDiff difference(Observation actual, Observation reference) {
        if (actual.counts().equals(reference.counts())) {
            return OutcomeDiff.NONE;
        }
        Masking masking = new Masking(this, actual, reference);
        OutcomeDiff ofValues = masking.difference();
        if (!ofValues.isEmpty()) {
            return ofValues;
        }
        SortedSet<FieldPath> agreeing = new TreeSet<>(movingTimes);
        agreeing.removeIf(masking::hasDistantTimes);
        if (!agreeing.equals(movingTimes)) {
            return new Masking(new Masks(fields, sources, agreeing, unlinked), actual, reference).difference();
        }
        return new IdRenaming(masking, unlinked, reference).differenceOf(actual);
    }
}
