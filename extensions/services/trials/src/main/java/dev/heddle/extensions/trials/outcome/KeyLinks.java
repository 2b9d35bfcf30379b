package dev.heddle.extensions.trials.outcome;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The numeric ids in one outcome, and the keys to which they refer. Each table counts from 1, so a number alone does
 * not tell which record it means.
 */
final class KeyLinks {
    private final Observation outcome;

    /** The numbers in each field for ids, without those that a changed record has had before. */
    private final SortedMap<FieldPath, List<String>> numbers = new TreeMap<>();
    private final SortedSet<FieldPath> keys = new TreeSet<>();
    private final Set<FieldPath> generated = new HashSet<>();

    KeyLinks(Observation outcome) {
        this.outcome = outcome;
        outcome.counts().forEach((fact, count) -> fact.fields().keySet().forEach(field -> add(fact, field, count)));
        numbers.forEach((path, added) -> outcome.removedValuesIn(path)
                .forEach(removed -> added.remove(IdsAndTimes.unquoted(removed))));
        keys.removeIf(path -> !hasDistinctNumbers(path));
    }

    private void add(Fact fact, String field, int count) {
        String number = IdsAndTimes.unquoted(fact.fields().getOrDefault(field, ""));
        if (count <= 0 || !IdsAndTimes.DIGITS.matcher(number).matches() || !IdsAndTimes.holdsId(fact, field)) {
            return;
        }
        FieldPath path = fact.pathOf(field);
        numbers.computeIfAbsent(path, first -> new ArrayList<>()).addAll(Collections.nCopies(count, number));
        if (IdsAndTimes.isKey(fact, field)) {
            keys.add(path);
        }
        if (fact.generated().contains(field)) {
            generated.add(path);
        }
    }

    List<String> numbersIn(FieldPath path) {
        return numbers.getOrDefault(path, List.of());
    }

    boolean isKey(FieldPath path) {
        return keys.contains(path);
    }

    private boolean hasDistinctNumbers(FieldPath path) {
        return Set.copyOf(numbersIn(path)).size() == numbersIn(path).size();
    }

    /** Returns the key that each field seems to refer to, by its values and its name. */
    Map<FieldPath, FieldPath> links() {
        Map<FieldPath, FieldPath> links = new TreeMap<>();
        numbers.keySet().forEach(path -> keyOf(path).ifPresent(key -> links.put(path, key)));
        return links;
    }

    private Optional<FieldPath> keyOf(FieldPath path) {
        if (keys.contains(path) && isStored(path)) {
            return Optional.empty();
        }
        // Two replies may each have a list of "items" with ids, and mean different things.
        List<FieldPath> candidates = keys.stream().filter(key -> isStored(key) || !keys.contains(path))
                .filter(key -> fits(path, key)).toList();
        Optional<FieldPath> named = nounsOf(path).stream()
                .flatMap(noun -> candidates.stream().filter(key -> nounsOf(key).indexOf(noun) == 0)).findFirst();
        List<FieldPath> ofSequences = candidates.stream().filter(generated::contains).toList();
        boolean isUnambiguous = ofSequences.size() == 1 && Collections.disjoint(numbersIn(path), outcome.ids().old());
        return named.isEmpty() && isUnambiguous ? Optional.of(ofSequences.get(0)) : named;
    }

    private static boolean isStored(FieldPath path) {
        return path.source().kind().isStored();
    }

    private boolean fits(FieldPath path, FieldPath key) {
        Set<String> values = Set.copyOf(numbersIn(key));
        return numbersIn(path).stream().anyMatch(values::contains) && numbersIn(path).stream()
                .allMatch(number -> values.contains(number) || outcome.ids().old().contains(number));
    }

    /**
     * Returns the stems of the words that may say what a field identifies, the closest first. These are "line" and
     * "order" for the field {@code id} in the reply to {@code POST /orders/7/lines}.
     */
    private static List<String> nounsOf(FieldPath path) {
        FactSource source = path.source();
        String own = (source.part() + "." + path.field()).replaceFirst("(?i)[._-]?ids?\\W*$", "");
        String words = source.name().replaceAll("\\{\\{.*?}}|\\?.*", "") + "." + own;
        List<String> nouns = new ArrayList<>(Stream.of(words.toLowerCase(Locale.ROOT).split("[^a-z_-]+"))
                .map(word -> word.replaceAll("[_-]|(ies|[esy]+)$", "")).filter(word -> !word.isEmpty()).toList());
        Collections.reverse(nouns);
        boolean namesItsKey = !path.field().isEmpty() && !path.field().equalsIgnoreCase("id");
        return namesItsKey ? nouns.subList(0, Math.min(1, nouns.size())) : nouns;
    }
}
