package dev.heddle.requests.draft;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The positions of nouns in a list, such as of the requests that create things. Each result is in ascending order. */
public final class NounIndex {
    private final Map<String, List<Integer>> byCapitalized = new HashMap<>();
    /** The keys are in lower case and reversed, so that the nouns with one ending are neighbors. */
    private final NavigableMap<String, List<Integer>> byEnding = new TreeMap<>();
    private int longest;

    /** Adds a noun, whose position must be greater than all earlier ones. */
    public void add(String noun, int position) {
        byCapitalized.computeIfAbsent(Nouns.capitalized(noun), _ -> new ArrayList<>()).add(position);
        byEnding.computeIfAbsent(reversed(noun.toLowerCase(Locale.ROOT)), _ -> new ArrayList<>()).add(position);
        longest = Math.max(longest, noun.length());
    }

    /** Returns the positions of a noun, ignoring case. */
    public List<Integer> of(String noun) {
        return Collections.unmodifiableList(byEnding.getOrDefault(reversed(noun.toLowerCase(Locale.ROOT)), List.of()));
    }

    /** Returns the positions of the nouns of which a noun {@linkplain Nouns#isKindOf is a kind}. */
    public List<Integer> generalizing(String specific) {
        Stream<Integer> endings = IntStream.range(Math.max(0, specific.length() - longest), specific.length())
                .mapToObj(specific::substring)
                .flatMap(ending -> byCapitalized.getOrDefault(ending, List.of()).stream());
        return Stream.concat(of(specific).stream(), endings).distinct().sorted().toList();
    }

    /** Returns the positions of the nouns that have an ending if they are put in lower case. */
    public List<Integer> endingWith(String ending) {
        String key = reversed(ending);
        return byEnding.subMap(key, key + Character.MAX_VALUE).values().stream().flatMap(List::stream).sorted()
                .toList();
    }

    private static String reversed(String text) {
        return new StringBuilder(text).reverse().toString();
    }
}
