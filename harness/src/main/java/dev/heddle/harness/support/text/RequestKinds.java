package dev.heddle.harness.support.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The names of kinds of request. A kind is a request without its values: the method and path of an HTTP request, such
 * as {@code GET /orders/*}, the class of a message, or the first word of a string.
 */
public final class RequestKinds {
    /** The number of different words in one place above which they are taken for values, such as user names. */
    public static final int MAX_ALTERNATIVES = 32;
    private static final String ID = "*";
    /** Unlike {@link #ID}, this stands for any word. */
    private static final String VARIABLE = "{name}";
    private static final Pattern HTTP =
            Pattern.compile("(?<method>[A-Z]+ )(?:https?://[^/ ]+)?(?<port>(?::\\d+)?)(?<path>/[^\\s?#\"]*)");
    /** Matches the segments of a path that are not ids: words, versions, and abbreviations such as "b2b". */
    private static final Pattern FIXED_SEGMENT = Pattern.compile("[\\p{L}_.:-]*|v\\d|[a-z]\\d\\d?[a-z]|\\{name}");
    private static final Pattern CLASS_NAME = Pattern.compile("\\b\\p{Lu}[\\w.$]*(?=[\\[({])");
    private static final Pattern BETWEEN_WORDS = Pattern.compile("(?<=[/ ])|(?=[/ ])");
    private static final String BRACKETS = "[({";
    private static final String WORD_ENDS = BRACKETS + " \"=:,";

    private RequestKinds() {}

    /** Returns the kind of a command or of a session's call, given its text. */
    public static String of(String request) {
        if (request.startsWith("\"")) {
            return of(request.substring(1));
        }
        int space = request.indexOf(' ');
        if (request.startsWith("/") && space > 0) {
            return withoutIds(request.substring(0, space)) + " " + of(request.substring(space + 1));
        }
        Matcher http = HTTP.matcher(request);
        if (http.lookingAt()) {
            return http.group("method") + http.group("port") + withoutIds(http.group("path"));
        }
        return ofMessage(request);
    }

    private static String withoutIds(String path) {
        return Stream.of(path.split("/", -1)).map(segment -> FIXED_SEGMENT.matcher(segment).matches() ? segment : ID)
                .collect(Collectors.joining("/"));
    }

    private static String ofMessage(String text) {
        int end = 0;
        while (end < text.length() && WORD_ENDS.indexOf(text.charAt(end)) < 0) {
            end++;
        }
        if (end == 0) {
            return ID;
        }
        String word = text.substring(0, end);
        boolean isClass = end < text.length() && BRACKETS.indexOf(text.charAt(end)) >= 0;
        if (!isClass) {
            return withoutNumber(word);
        }
        // All commands for sharded entities have the same outer class.
        Matcher inner = CLASS_NAME.matcher(text);
        return word.endsWith("Envelope") && inner.find(end) ? word + " " + inner.group() : word;
    }

    private static String withoutNumber(String word) {
        for (int i = 0; i < word.length(); i++) {
            if (Character.isDigit(word.charAt(i))) {
                return word.substring(0, i) + ID;
            }
        }
        return word;
    }

    /**
     * Maps each kind to a more general one, in which a variable replaces words that have too many alternatives.
     * Generalizing some of the kinds first does not change the result, so workers may add kinds in any order.
     */
    public static Map<String, String> generalize(Collection<String> kinds, int maxAlternatives) {
        Map<String, List<String>> words = new TreeMap<>();
        kinds.forEach(kind -> words.put(kind, wordsOf(kind)));
        generalizeFrom(0, words.values(), maxAlternatives);
        Map<String, String> general = new TreeMap<>();
        words.forEach((kind, changed) -> general.put(kind, String.join("", changed)));
        return general;
    }

    /** @param kinds the words of kinds that are equal before the position; they are changed in place */
    private static void generalizeFrom(int position, Collection<List<String>> kinds, int maxAlternatives) {
        List<List<String>> longer = kinds.stream().filter(words -> words.size() > position).toList();
        Map<String, List<List<String>>> byWord = new TreeMap<>();
        longer.forEach(words -> byWord.computeIfAbsent(words.get(position), first -> new ArrayList<>()).add(words));
        if (byWord.size() > maxAlternatives || byWord.containsKey(VARIABLE)) {
            longer.forEach(words -> words.set(position, VARIABLE));
            generalizeFrom(position + 1, longer, maxAlternatives);
        } else {
            byWord.values().forEach(group -> generalizeFrom(position + 1, group, maxAlternatives));
        }
    }

    /** Returns true if a kind is the same as another, or a {@linkplain #generalize more general} form of it. */
    public static boolean covers(String general, String kind) {
        if (!general.contains(VARIABLE)) {
            return general.equals(kind);
        }
        List<String> pattern = wordsOf(general);
        List<String> words = wordsOf(kind);
        return pattern.size() == words.size() && IntStream.range(0, words.size())
                .allMatch(i -> pattern.get(i).equals(VARIABLE) || pattern.get(i).equals(words.get(i)));
    }

    /** Returns a pattern whose ids {@linkplain #covers cover} any word. */
    public static String withWordsAsIds(String kind) {
        return kind.replace("/" + ID, "/" + VARIABLE);
    }

    /** Returns true for a pair such as {@code POST /transfers/ann/ann} and {@code POST /transfers/ann/bob}. */
    public static boolean repeatsValueOf(String kind, String other) {
        List<String> words = wordsOf(kind);
        List<String> others = wordsOf(other);
        if (words.size() != others.size()) {
            return false;
        }
        List<String> differing = IntStream.range(0, words.size()).filter(i -> !words.get(i).equals(others.get(i)))
                .mapToObj(words::get).toList();
        return differing.size() == 1 && !differing.contains(ID) && Collections.frequency(words, differing.get(0)) > 1;
    }

    private static List<String> wordsOf(String kind) {
        return Arrays.asList(BETWEEN_WORDS.split(kind));
    }
}
