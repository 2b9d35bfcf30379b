package dev.heddle.harness.invariant.outcome;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * The parts of an outcome that are not compared: ids, times, and whatever differs between two equal serial runs, such
 * as salts and tokens. A mask on a field still tells a value from null.
 *
 * @param sources the sources that differ between equal runs even in their number of facts
 */
public record Masks(SortedSet<FieldPath> fields, SortedSet<FactSource> sources) {
    /** The masks for ids and times alone. */
    public static final Masks BUILT_IN = new Masks(new TreeSet<>(), new TreeSet<>());

    private static final String VARYING = "<varies>";

    /** Returns these masks, and those that make two runs of the same requests equal. */
    public Masks learnFrom(Observation run, Observation repetition) {
        Masks ofFields = learnFieldsFrom(run, repetition);
        SortedSet<FactSource> unstable = new TreeSet<>(sources);
        unstable.addAll(ofFields.difference(run, repetition).sources());
        return new Masks(ofFields.fields, unstable);
    }

    /** Returns these masks, and those for the fields that have other values in two runs. */
    public Masks learnFieldsFrom(Observation run, Observation other) {
        SortedSet<FieldPath> varying = new TreeSet<>(fields);
        varying.addAll(difference(run, other).changedValues());
        return new Masks(varying, sources);
    }

    /** Returns the names of the masks that have been learned. */
    public List<String> names() {
        Stream<String> ofFields =
                fields.stream().filter(path -> !sources.contains(path.source())).map(FieldPath::words);
        return Stream.concat(sources.stream().map(source -> source.nameOf("*")), ofFields).toList();
    }

    /** Returns true if something that is not masked has changed since the starting state. */
    public boolean showsChange(Observation outcome) {
        return !change(outcome).isEmpty();
    }

    /** Returns the difference between an outcome and its starting state. */
    public OutcomeDiff change(Observation outcome) {
        return difference(outcome, outcome.only(any -> false));
    }

    /** Returns the facts in which an outcome differs from a reference, with their masks. */
    public OutcomeDiff difference(Observation actual, Observation reference) {
        // An id is compared only if it is old in both runs. Otherwise a small number could be masked in just one.
        Predicate<String> isNew = id -> actual.newIds().contains(id) || reference.newIds().contains(id);
        Predicate<String> isOld =
                id -> actual.oldIds().contains(id) && reference.oldIds().contains(id) && !isNew.test(id);
        Map<Fact, Integer> surplus = new LinkedHashMap<>();
        BiConsumer<Fact, Integer> add = (fact, count) -> {
            if (!sources.contains(fact.source()) && !Counters.isSequenceRow(fact)) {
                surplus.merge(fact.mapValues((field, value) -> masked(fact, field, value, isOld, isNew)), count,
                        Integer::sum);
            }
        };
        actual.counts().forEach(add);
        reference.counts().forEach((fact, count) -> add.accept(fact, -count));
        return OutcomeDiff.of(surplus);
    }

    private String masked(Fact fact, String field, String value, Predicate<String> isOld, Predicate<String> isNew) {
        if (value.equals(Fact.NULL)) {
            return value;
        }
        if (fields.contains(new FieldPath(fact.source(), field))) {
            return VARYING;
        }
        String plain = IdsAndTimes.unquoted(value);
        if (IdsAndTimes.holdsId(fact, field) && IdsAndTimes.DIGITS.matcher(plain).matches()) {
            return isOld.test(plain) ? value : IdsAndTimes.ID;
        }
        return IdsAndTimes.isString(value) ? maskedText(value, isOld, isNew) : value;
    }

    private static String maskedText(String text, Predicate<String> isOld, Predicate<String> isNew) {
        String withoutTimes = IdsAndTimes.TIMESTAMP.matcher(text).replaceAll(IdsAndTimes.TIME);
        Matcher random = IdsAndTimes.RANDOM_ID.matcher(withoutTimes);
        if (random.find()) {
            return random.replaceAll(id -> isOld.test(id.group()) ? id.group() : IdsAndTimes.ID);
        }
        // A text may contain the id of a new record, as in "order 7 has shipped" or "INV-0007".
        return IdsAndTimes.TOKEN_OR_NUMBER.matcher(withoutTimes).replaceAll(
                word -> isNew.test(word.group().replaceFirst("^0+", "")) ? IdsAndTimes.ID : word.group());
    }
}
