package dev.heddle.extensions.trials.outcome;

import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Escapes;
import dev.heddle.harness.support.text.Excerpt;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The difference between an outcome and a reference. Both lists are sorted.
 *
 * @param extra the facts that only the outcome has
 * @param missing the facts that only the reference has
 */
public record OutcomeDiff(List<Fact> extra, List<Fact> missing) {
    public static final OutcomeDiff NONE = new OutcomeDiff(List.of(), List.of());

    private static final Comparator<Fact> ORDER =
            Comparator.comparing(Fact::source).thenComparing(fact -> fact.fields().toString());

    private static final String NUMERAL = "-?\\d+(\\.\\d+)?";
    private static final int MAX_VALUE_LENGTH = 40;
    private static final int MAX_FIELDS = 5;

    /** @param surplus the count of each fact in the outcome, less its count in the reference */
    static OutcomeDiff of(Map<Fact, Integer> surplus) {
        List<Fact> extra = new ArrayList<>();
        List<Fact> missing = new ArrayList<>();
        surplus.forEach(
                (fact, count) -> (count > 0 ? extra : missing).addAll(Collections.nCopies(Math.abs(count), fact)));
        return new OutcomeDiff(extra.stream().sorted(ORDER).toList(), missing.stream().sorted(ORDER).toList());
    }

    public boolean isEmpty() {
        return extra.isEmpty() && missing.isEmpty();
    }

    /** Returns true if the outcome has more facts than the reference, or else if its first other number is larger. */
    public boolean isSurplus() {
        if (extra.size() != missing.size()) {
            return extra.size() > missing.size();
        }
        Function<SortedMap<FieldPath, List<String>>, BigDecimal> firstNumber = values -> values.entrySet().stream()
                .filter(field -> !field.getKey().field().equals(ReadFacts.STATUS))
                .flatMap(field -> field.getValue().stream()).filter(value -> value.matches(NUMERAL))
                .map(BigDecimal::new).findFirst().orElse(BigDecimal.ZERO);
        return firstNumber.apply(extraValues()).compareTo(firstNumber.apply(missingValues())) > 0;
    }

    /** Returns true if the outcome has fewer values than the reference, and no new one but a status or a count. */
    public boolean onlyRemoves() {
        // Values are matched without their paths, because the last element of an XML list is no longer in a list.
        List<String> removed = new ArrayList<>(missingValues().values().stream().flatMap(List::stream).toList());
        int added = 0;
        for (Map.Entry<FieldPath, List<String>> field : extraValues().entrySet()) {
            for (String value : field.getValue()) {
                boolean hasMoved = removed.remove(value);
                boolean isNoContent =
                        field.getKey().source().kind().isReply() && value.matches("\"\"|\\d+|" + Fact.NULL);
                if (!hasMoved && !isNoContent) {
                    return false;
                }
                added += hasMoved || value.equals("\"\"") ? 0 : 1;
            }
        }
        return removed.size() > added;
    }

    /** Returns the sum of this difference and another, whose sources sort after those of this one. */
    public OutcomeDiff plus(OutcomeDiff other) {
        return new OutcomeDiff(Stream.concat(extra.stream(), other.extra.stream()).toList(),
                Stream.concat(missing.stream(), other.missing.stream()).toList());
    }

    /** Returns the part of this difference that comes from some sources. */
    public OutcomeDiff only(Predicate<FactSource> wanted) {
        Predicate<Fact> isKept = fact -> wanted.test(fact.source());
        return new OutcomeDiff(extra.stream().filter(isKept).toList(), missing.stream().filter(isKept).toList());
    }

    /** Returns the names of the changed fields, and of the sources that differ in their status or in whole records. */
    public SortedSet<String> places() {
        SortedSet<String> places = new TreeSet<>();
        Set<FactSource> withOtherStatus = withOtherStatus();
        for (FactSource source : sources()) {
            if (withOtherStatus.contains(source.whole())) {
                places.add(source.name());
                continue;
            }
            OutcomeDiff own = only(source::equals);
            if (own.extra.size() != own.missing.size() || own.fields().isEmpty()) {
                places.add(source.nameOf(""));
            } else {
                // The keys of a map may be new ids.
                own.fields().forEach(path -> places.add(source.nameOf(IdsAndTimes.stable(path.field()))));
            }
        }
        return places;
    }

    private Set<FactSource> withOtherStatus() {
        return sources().stream().filter(source -> source.part().equals(ReadFacts.STATUS)).map(FactSource::whole)
                .collect(Collectors.toSet());
    }

    /** Returns the number of values that differ. */
    public int size() {
        return valuesOnlyIn(extra, missing).values().stream().mapToInt(List::size).sum()
                + valuesOnlyIn(missing, extra).values().stream().mapToInt(List::size).sum();
    }

    public SortedSet<FactSource> sources() {
        return Stream.concat(extra.stream(), missing.stream()).map(Fact::source)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the values that only the reference has. */
    public SortedMap<FieldPath, List<String>> missingValues() {
        return valuesOnlyIn(missing, extra);
    }

    /** Returns the values that only the outcome has. */
    public SortedMap<FieldPath, List<String>> extraValues() {
        return valuesOnlyIn(extra, missing);
    }

    /** Returns the fields in which each side has a value that the other lacks. */
    public SortedSet<FieldPath> changedValues() {
        SortedSet<FieldPath> changed = new TreeSet<>(valuesOnlyIn(extra, missing).keySet());
        changed.retainAll(missingValues().keySet());
        return changed;
    }

    /** Returns those {@link #changedValues} whose numbers have a larger sum in the outcome than in the reference. */
    public List<FieldPath> largerNumbers() {
        ToDoubleFunction<List<String>> sum = values -> values.stream()
                .mapToDouble(value -> value.matches(NUMERAL) ? Double.parseDouble(value) : Double.NaN).sum();
        SortedMap<FieldPath, List<String>> actual = extraValues();
        SortedMap<FieldPath, List<String>> expected = missingValues();
        return changedValues().stream().filter(path -> sum.applyAsDouble(actual.getOrDefault(path, List.of()))
                > sum.applyAsDouble(expected.getOrDefault(path, List.of()))).toList();
    }

    /** Returns the fields whose values differ in any way. */
    public SortedSet<FieldPath> fields() {
        SortedSet<FieldPath> all = new TreeSet<>(valuesOnlyIn(extra, missing).keySet());
        all.addAll(missingValues().keySet());
        return all;
    }

    private static SortedMap<FieldPath, List<String>> valuesOnlyIn(List<Fact> facts, List<Fact> others) {
        SortedMap<FieldPath, List<String>> values = new TreeMap<>();
        for (Fact fact : facts) {
            fact.fields().forEach((field, value) -> values
                    .computeIfAbsent(new FieldPath(fact.source(), field), first -> new ArrayList<>()).add(value));
        }
        for (Fact other : others) {
            other.fields().forEach((field, value) -> values
                    .getOrDefault(new FieldPath(other.source(), field), new ArrayList<>()).remove(value));
        }
        values.values().removeIf(List::isEmpty);
        return values;
    }

    /** Returns the difference without some fields. */
    public OutcomeDiff ignoring(Predicate<FieldPath> ignored) {
        Map<Fact, Integer> surplus = new LinkedHashMap<>();
        extra.forEach(fact -> surplus.merge(fact.without(ignored), 1, Integer::sum));
        missing.forEach(fact -> surplus.merge(fact.without(ignored), -1, Integer::sum));
        surplus.keySet().removeIf(fact -> fact.fields().isEmpty());
        return of(surplus);
    }

    /** Returns a short hash of all values that differ, including those that the {@link #clauses} cut off. */
    public String digest() {
        long hash = 0;
        for (SortedMap<FieldPath, List<String>> side : List.of(extraValues(), missingValues())) {
            StringBuilder text = new StringBuilder();
            side.forEach((path, values) -> text.append(path.words())
                    .append(values.stream().map(value -> repeatable(path, value)).sorted().toList()));
            hash = Mix64.mix(hash, text.toString().hashCode());
        }
        return HexFormat.of().toHexDigits((int) hash);
    }

    /** Returns the part of a value that is the same with every seed, and that may be saved. */
    private static String repeatable(FieldPath path, String value) {
        boolean isSecret = Secrets.isSecret(path.field(), IdsAndTimes.unquoted(value));
        return isSecret || Masking.hasTime(value) ? "" : IdsAndTimes.stable(value);
    }

    /** Returns a clause for each difference, such as {@code wallets.cents is 25, not 50}. Secrets are masked. */
    public List<String> clauses() {
        List<String> clauses = new ArrayList<>();
        // If a request has another status, its body says nothing more.
        Set<FactSource> withOtherStatus = withOtherStatus();
        for (FactSource source : sources()) {
            if (withOtherStatus.contains(source.whole()) && !source.part().equals(ReadFacts.STATUS)) {
                continue;
            }
            List<Fact> unmatched = new ArrayList<>(ofSource(missing, source));
            List<String> changes = new ArrayList<>();
            // A whole record too many or too few says more than a changed value, so it comes first.
            for (Fact fact : ofSource(extra, source)) {
                Optional<Fact> counterpart =
                        unmatched.stream().min(Comparator.comparingInt(other -> differingFields(fact, other).size()));
                counterpart.ifPresent(unmatched::remove);
                counterpart.ifPresentOrElse(other -> changes.add(changed(fact, other)), () -> clauses.add(added(fact)));
            }
            unmatched.forEach(fact -> clauses.add(lacking(fact)));
            clauses.addAll(changes);
        }
        return clauses;
    }

    private static List<Fact> ofSource(List<Fact> facts, FactSource source) {
        return facts.stream().filter(fact -> fact.source().equals(source)).toList();
    }

    private static List<String> differingFields(Fact one, Fact other) {
        return Stream.concat(one.fields().keySet().stream(), other.fields().keySet().stream()).distinct()
                .filter(field -> !Objects.equals(one.fields().get(field), other.fields().get(field))).toList();
    }

    private static String changed(Fact actual, Fact expected) {
        List<String> fields = differingFields(actual, expected);
        if (fields.contains(ReadFacts.STATUS)) {
            return actual.source().name() + " gets " + actual.fields().get(ReadFacts.STATUS) + ", not "
                    + expected.fields().get(ReadFacts.STATUS);
        }
        if (fields.contains(ReadFacts.KIND)) {
            return actual.source().name() + " gets " + IdsAndTimes.unquoted(shown(actual, ReadFacts.KIND)) + ", not "
                    + IdsAndTimes.unquoted(shown(expected, ReadFacts.KIND));
        }
        List<String> parts = new ArrayList<>();
        for (String field : fields) {
            String name = parts.isEmpty() ? actual.source().nameOf(field) : shortName(field);
            // Secrets and long values may look alike.
            parts.add(shown(actual, field).equals(shown(expected, field))
                    ? name + " has another value"
                    : name + " is " + shown(actual, field) + ", not " + shown(expected, field));
        }
        return String.join(", and ", parts.subList(0, Math.min(parts.size(), MAX_FIELDS)));
    }

    private static String added(Fact fact) {
        if (fact.fields().containsKey(ReadFacts.STATUS)) {
            return fact.source().name() + " gets " + fact.fields().get(ReadFacts.STATUS);
        }
        return switch (fact.source().kind()) {
            case CALL -> "there is an extra call " + fact.source().name() + " " + shown(fact);
            case EVENT -> "there is an extra " + fact.source().name() + " " + shown(fact);
            case ROW -> fact.source().nameOf("") + " has the extra row " + shown(fact);
            default -> fact.source().words() + " also has " + shown(fact);
        };
    }

    private static String lacking(Fact fact) {
        return switch (fact.source().kind()) {
            case CALL -> "the call " + fact.source().name() + " " + shown(fact) + " is missing";
            case EVENT -> "the " + fact.source().name() + " " + shown(fact) + " is missing";
            case ROW -> fact.source().nameOf("") + " lacks the row " + shown(fact);
            default -> fact.source().words() + " lacks " + shown(fact);
        };
    }

    private static String shown(Fact fact) {
        if (fact.fields().containsKey("")) {
            return shown(fact, "");
        }
        List<String> telling = fact.fields().entrySet().stream()
                .filter(entry -> isTelling(entry.getValue())).map(Map.Entry::getKey)
                .map(field -> shortName(field) + "=" + shown(fact, field)).toList();
        if (telling.isEmpty()) {
            return "with " + Excerpt.ofList(List.copyOf(fact.fields().keySet()), MAX_FIELDS);
        }
        return "{" + Excerpt.ofList(telling, MAX_FIELDS) + "}";
    }

    /** Returns the last two names in a path. The paths in XML are long. */
    private static String shortName(String field) {
        return field.replaceFirst("^.*\\.(?=[^.]+\\.[^.]+$)", "");
    }

    private static boolean isTelling(String value) {
        return !value.matches("\"?<\\w+>\"?|" + Fact.NULL) && !Masking.hasTime(value);
    }

    private static String shown(Fact fact, String field) {
        if (!fact.fields().containsKey(field)) {
            return "absent";
        }
        String value = fact.fields().get(field);
        if (Secrets.isSecret(field, IdsAndTimes.unquoted(value))) {
            return Secrets.MASKED;
        }
        // A new id differs from run to run, but a report must be the same for every run of the bug.
        return Escapes.escape(Excerpt.of(IdsAndTimes.stable(value), MAX_VALUE_LENGTH));
    }
}
