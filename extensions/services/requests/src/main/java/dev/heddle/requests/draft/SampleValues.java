package dev.heddle.requests.draft;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Values that fit the name of a member or a variable, and that usual validations accept. */
public final class SampleValues {
    /** A dynamic variable for six random digits. */
    public static final String UNIQUE = "{{$random.integer(100000, 999999)}}";
    public static final String UUID = "3f2b8c1e-7a4d-4e5f-9b6a-0c1d2e3f4a5b";
    /** A day that is later than any simulation. */
    public static final String FUTURE_DAY = "2099-01-15";
    public static final String PAST_DAY = "1990-01-15";

    /** The first pattern that matches the end of a name applies. A name's words are joined by hyphens. */
    private static final List<Map.Entry<String, String>> STRINGS = List.of(
            Map.entry("e-?mail(-address)?", "user" + UNIQUE + "@example.com"),
            Map.entry("(password|pwd|pass).*", "Simulated-pw1!"),
            Map.entry("user(-?name)?|login|nick-?name", "user" + UNIQUE),
            Map.entry("(first|given)-?name", "Ann"), Map.entry("(last|family|sur)-?name", "Lee"),
            Map.entry("((tele)?phone|mobile)(-number|-no)?", "2025550123"),
            Map.entry("ur[li]s?|link|website|image|avatar", "https://example.com/a.png"),
            Map.entry("currency(-code)?", "USD"), Map.entry("country(-code)?", "US"),
            Map.entry("language|locale", "en"), Map.entry("zip(-?code)?|post(al)?-?code", "10001"),
            Map.entry("time-?zone", "UTC"), Map.entry("isbn", "9780306406157"), Map.entry("uuid|guid", UUID),
            Map.entry("role", "USER"), Map.entry("token|jwt|api-?key", "replace-with-a-token"));
    private static final List<Map.Entry<String, String>> NUMBERS = List.of(
            Map.entry("page(-number|-no)?|offset|skip|version", "0"),
            Map.entry("(stock|balance|capacity|inventory|available|seats).*", "100"),
            Map.entry("price|amount|cost|total|limit|size", "10"), Map.entry("age", "30"), Map.entry("year", "2020"),
            Map.entry("id|quantity|qty|count|number", "1"));

    private SampleValues() {}

    public static Optional<String> string(String name) {
        return first(STRINGS, name);
    }

    public static Optional<String> number(String name) {
        return first(NUMBERS, name);
    }

    public static String day(String name) {
        boolean isPast = Nouns.words(name).stream().anyMatch(word -> word.matches(
                "birth.*|dob|born|created|updated|modified|published|publication|released?|hired?|issued?|joined"));
        if (isPast) {
            return PAST_DAY;
        }
        // The end of a period must come after its start.
        boolean isEnd = Nouns.words(name).stream().anyMatch(word -> word.matches("ends?|to|until|out|return|due"));
        return isEnd ? "2099-01-17" : FUTURE_DAY;
    }

    /** Returns a value for a variable of which only the name is known. */
    static String ofVariable(String name) {
        if (Nouns.words(name).contains("date")) {
            return day(name);
        }
        return string(name).or(() -> number(name)).orElse(String.join("-", Nouns.words(name)));
    }

    private static Optional<String> first(List<Map.Entry<String, String>> values, String name) {
        String words = String.join("-", Nouns.words(name));
        return values.stream().filter(value -> words.matches("(.*-)?(" + value.getKey() + ")")).map(Map.Entry::getValue)
                .findFirst();
    }
}
