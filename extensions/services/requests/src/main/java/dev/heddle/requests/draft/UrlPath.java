package dev.heddle.requests.draft;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The segments of a request's path, and what they suggest about the request. */
public record UrlPath(List<String> segments) {
    /** Matches a number, a UUID or an id of MongoDB. */
    static final String LITERAL_ID = "\\d+|\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\p{XDigit}{24}";

    private static final Pattern LOGIN = Pattern.compile(
            "log-?in|sign-?in|authenticate|authentication|auth|tokens?|sessions?|access-?token|generate-?token");
    private static final Pattern REGISTRATION = Pattern.compile("register|registration|sign-?up");
    private static final Pattern LOGOUT = Pattern.compile("log-?out|sign-?out|log-?off|revoke.*");

    public static UrlPath of(String target) {
        String path = target.replaceFirst("(?s)[?#].*", "");
        return new UrlPath(Stream.of(path.split("/")).filter(segment -> !segment.isEmpty()).toList());
    }

    /** Returns true if a segment stands for an id or another value. */
    public static boolean isValue(String segment) {
        return segment.contains("{") || segment.matches(LITERAL_ID);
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

    /** Returns true if this path has the shape of another, or begins with it. */
    public boolean startsLike(UrlPath other) {
        return size() >= other.size() && first(other.size()).shape().equals(other.shape());
    }

    /** Returns true if a route's path accepts this one, and has a word in common with it. */
    boolean fits(UrlPath route) {
        if (size() != route.size() || route.segments.stream().allMatch(UrlPath::isValue)) {
            return false;
        }
        return IntStream.range(0, size())
                .allMatch(i -> route.segments.get(i).contains("{") || route.segments.get(i).equals(segments.get(i)));
    }

    String text() {
        return segments.isEmpty() ? "" : "/" + String.join("/", segments);
    }
}
