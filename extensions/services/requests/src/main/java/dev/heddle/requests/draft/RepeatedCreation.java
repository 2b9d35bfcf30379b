package dev.heddle.requests.draft;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A copy of a request that creates a thing. The members of its JSON body that are usually unique get other values. The
 * remaining members stay, as a changed date or enum constant would be refused.
 *
 * @param number the position of the new thing among those of its kind, counted from 1
 */
record RepeatedCreation(String noun, int number) {
    /** Matches a member with a string or a whole number. The groups are the name, the string and the number. */
    private static final Pattern MEMBER =
            Pattern.compile("\"([\\w-]+)\"\\s*:\\s*(?:\"((?:[^\"\\\\]++|\\\\.)++)\"|(\\d{1,18})(?=\\s*[,}]))");
    private static final int STRING_GROUP = 2;
    private static final int NUMBER_GROUP = 3;
    private static final Pattern LABEL = Pattern.compile("(?i).*(name|title|login|slug|sku|reference)");
    private static final Pattern EMAIL = Pattern.compile("(?i).*e-?mail(_?address)?");

    static DraftRequest of(DraftRequest creator, int number) {
        RepeatedCreation copy = new RepeatedCreation(creator.message().path().noun().orElseThrow(), number);
        String body = MEMBER.matcher(creator.message().body())
                .replaceAll(member -> Matcher.quoteReplacement(copy.changed(member)));
        return DraftRequest.of(creator.title() + " (repeated)", creator.message().withBody(body), List.of())
                .withComment("Added, as the original requests use one more id than they create.");
    }

    private String changed(MatchResult member) {
        boolean isString = member.group(STRING_GROUP) != null;
        int group = isString ? STRING_GROUP : NUMBER_GROUP;
        String name = member.group(1);
        String value = member.group(group);
        Optional<String> other = isString ? otherString(name, value) : otherNumber(name, value);
        return member.group().substring(0, member.start(group) - member.start()) + other.orElse(value)
                + member.group().substring(member.end(group) - member.start());
    }

    private Optional<String> otherString(String name, String value) {
        if (value.contains("{{$")) {
            return Optional.empty();
        }
        if (EMAIL.matcher(name).matches()) {
            return Optional.of(number + value);
        }
        if (value.matches(UrlPath.LITERAL_ID) && isOwnKey(name)) {
            return value.contains("-") ? Optional.of("{{$uuid}}") : Optional.of(otherLastDigit(value));
        }
        // An id that is a word, such as an owner's name, was chosen by the client. Other ids refer to existing things.
        boolean isChosenId = Nouns.ofIdName(name).isPresent() && !value.matches(UrlPath.LITERAL_ID + "|.*\\{\\{.*");
        if (LABEL.matcher(name).matches() || isOwnKey(name) || isChosenId) {
            return Optional.of(value + number);
        }
        return Optional.empty();
    }

    private Optional<String> otherNumber(String name, String value) {
        return isOwnKey(name) ? Optional.of(Long.toString(Long.parseLong(value) + number - 1)) : Optional.empty();
    }

    /** Changes an id without changing its length, which the service may check. */
    private String otherLastDigit(String id) {
        int last = id.length() - 1;
        return id.substring(0, last) + (Character.digit(id.charAt(last), 16) + number - 1) % 10;
    }

    private boolean isOwnKey(String name) {
        return name.matches("(?i)(" + noun + ")?_?(id|uuid|number|code|key)");
    }
}
