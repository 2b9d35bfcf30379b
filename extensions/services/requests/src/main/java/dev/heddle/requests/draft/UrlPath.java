package dev.heddle.requests.draft;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The segments of a request's path, and what they suggest about the request. */
public record UrlPath(List<String> segments) {
    /** Matches a number, a UUID or an id of MongoDB. */
    static final String LITERAL_ID = "\\d+|\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\p{XDigit}{24}";

    private static final int MAX_SEGMENTS = 100;
    private static final int MAX_LENGTH = 2_000;
    private static final Pattern ID = Pattern.compile(LITERAL_ID);
    private static final Pattern END_OF_PATH = Pattern.compile("[?#]");
    private static final Pattern LOGIN = Pattern.compile(
            "log-?in|sign-?in|authenticate|authentication|auth|tokens?|sessions?|access-?token|generate-?token");
    private static final Pattern REGISTRATION = Pattern.compile("register|registration|sign-?up");
    private static final Pattern LOGOUT = Pattern.compile("log-?out|sign-?out|log-?off|revoke.*");

    public static UrlPath of(String target) {
        String path = END_OF_PATH.split(target, 2)[0];
        return new UrlPath(Stream.of(path.split("/")).filter(segment -> !segment.isEmpty()).toList());
    }

    /** @throws IllegalArgumentException if this path is far longer than any real one */
    public void checkLength() {
        if (size() > MAX_SEGMENTS || text().length() > MAX_LENGTH) {
            throw new IllegalArgumentException("the path %.40s... has more than %d segments or %d characters; remove it"
                    .formatted(text(), MAX_SEGMENTS, MAX_LENGTH));
        }
    }

    /** Returns true if a segment stands for an id or another value. */
    public static boolean isValue(String segment) {
        return segment.contains("{") || ID.matcher(segment).matches();
    }

    public int size() {
        return segments.size();
    }

    public UrlPath first(int count) {
        return new UrlPath(segments.subList(0, count));
    }

    UrlPath withoutFirst(int count) {
        return new UrlPath(segments.subList(count, size()));
    }

    public boolean hasValues() {
        return segments.stream().anyMatch(UrlPath::isValue);
    }

    public boolean endsWithValue() {
        return isValue(last());
    }

    public boolean isLogin() {
        return lastMatches(LOGIN);
    }

    public boolean isRegistration() {
        return lastMatches(REGISTRATION);
    }

    public boolean isLogout() {
        return lastMatches(LOGOUT);
    }

    private boolean lastMatches(Pattern words) {
        return words.matcher(String.join("-", Nouns.words(last()))).matches();
    }

    String last() {
        return segments.isEmpty() ? "" : segments.get(size() - 1);
    }

    /** Returns the noun for the things at this path: "user" for {@code /users/add} and for {@code /signup}. */
    public Optional<String> noun() {
        if (segments.isEmpty() || endsWithValue()) {
            return Optional.empty();
        }
        if (isRegistration()) {
            return first(size() - 1).noun().filter(noun -> !noun.matches("auth.*|api|public|v\\d+"))
                    .or(() -> Optional.of("user"));
        }
        return Nouns.ofSegment(last()).or(() -> first(size() - 1).noun());
    }

    /** Returns true if a POST to this path may create something. */
    public boolean mayCreate() {
        return noun().isPresent() && !Nouns.isOtherAction(last()) && !isLogin() && !isLogout();
    }

    /** Returns the path with an asterisk for each value. */
    public List<String> shape() {
        return segments.stream().map(segment -> isValue(segment) ? "*" : segment).toList();
    }

    String text() {
        return segments.isEmpty() ? "" : "/" + String.join("/", segments);
    }
}
