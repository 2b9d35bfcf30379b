package dev.heddle.requests.draft;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names of the things that a service keeps. A noun is singular and in camel case, such as {@code orderItem}. */
public final class Nouns {
    private static final Pattern WORD_BOUNDARY = Pattern.compile("[^a-zA-Z\\d]+|(?<=[a-z\\d])(?=[A-Z])");
    private static final Pattern CREATING = Pattern.compile("create|add|new|save|register|open|place|insert");
    private static final Pattern OTHER_ACTION = Pattern.compile(
            "get|find|search|query|filter|list|all|update|edit|delete|remove|by|id|batch|bulk|import|validate|with");
    private static final Pattern ID_WORD = Pattern.compile("(uu)?ids?");
    private static final Pattern PLURAL_OF_Y = Pattern.compile("(?<=[^v])ies$");
    private static final Pattern PLURAL_ENDING = Pattern.compile("((?<=ss|x|ch|sh|tus)es|(?<=[^su])s)$");

    private Nouns() {}

    /** Returns the words of a name in any style, in lower case. */
    public static List<String> words(String name) {
        return Stream.of(WORD_BOUNDARY.split(name)).filter(word -> !word.isEmpty())
                .map(word -> word.toLowerCase(Locale.ROOT)).toList();
    }

    /** Returns the noun in a segment such as {@code order-items} or {@code addUser}, unless it has only verbs. */
    static Optional<String> ofSegment(String segment) {
        return of(words(segment).stream().filter(CREATING.asMatchPredicate().negate())
                .filter(OTHER_ACTION.asMatchPredicate().negate()).toList());
    }

    static boolean isOtherAction(String segment) {
        return words(segment).stream().anyMatch(OTHER_ACTION.asMatchPredicate());
    }

    /** Returns the noun in a name such as {@code userId}, {@code user_ids} or {@code X-User-ID}. */
    public static Optional<String> ofIdName(String name) {
        List<String> words = words(name);
        if (words.isEmpty() || !ID_WORD.matcher(words.getLast()).matches()) {
            return Optional.empty();
        }
        return of(words.subList(0, words.size() - 1));
    }

    /** Returns the noun for a name such as {@code categories}. */
    public static Optional<String> ofName(String name) {
        return of(words(name));
    }

    /** Returns true if two nouns are the same, or the first one is a kind of the second, as {@code fromAccount} is. */
    public static boolean isKindOf(String specific, String general) {
        return specific.equalsIgnoreCase(general) || specific.endsWith(capitalized(general));
    }

    /** Returns the name of the variable for a thing's member, such as {@code articleSlug}. */
    public static String variable(String noun, String member) {
        String name = words(member).stream().map(Nouns::capitalized).collect(Collectors.joining());
        return noun + (name.startsWith(capitalized(noun)) ? name.substring(noun.length()) : name);
    }

    private static Optional<String> of(List<String> words) {
        if (words.isEmpty()) {
            return Optional.empty();
        }
        String plural = words.get(0) + words.stream().skip(1).map(Nouns::capitalized).collect(Collectors.joining());
        return Optional.of(singular(plural));
    }

    private static String singular(String noun) {
        return PLURAL_ENDING.matcher(PLURAL_OF_Y.matcher(noun).replaceFirst("y")).replaceFirst("");
    }

    static String capitalized(String word) {
        return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
    }
}
