package dev.heddle.harness.run.load;

import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.secret.Secrets;
import java.net.HttpURLConnection;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A reply without its values. It keeps the names of classes and constants, as in {@code Result BUSY}, or else the first
 * word of a string. No word has a meaning: kinds are only compared with each other.
 *
 * @param isRefusal true if the reply's type says that it turns its request away
 */
public record ReplyKind(String name, boolean isRefusal) implements Comparable<ReplyKind> {
    /** The kind of all successful HTTP replies. */
    static final ReplyKind HTTP = new ReplyKind("HTTP", false);

    private static final String VALUE = "a value";
    private static final int MAX_NAMES = 3;
    private static final Pattern WITH_FIELDS = Pattern.compile("[\\w.$]+[(\\[{]");
    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");
    private static final Pattern NAME = Pattern.compile("(?<![\\w-])\\p{Lu}[\\p{L}_]+(?![\\w-])");
    private static final Pattern FIRST_WORD = Pattern.compile("[^\\w]*(\\p{L}[\\p{L}_]*+)(?![\\w-])");

    public static ReplyKind of(Reply reply) {
        if (reply.status() >= HttpURLConnection.HTTP_BAD_REQUEST) {
            return new ReplyKind("status " + reply.status(), false);
        }
        if (reply.status() > 0) {
            return HTTP;
        }
        String text = Secrets.mask(reply.text());
        if (reply.status() == Reply.REFUSAL) {
            // All refusals have the same wrapper, so the reason tells them apart.
            int reasonStart = text.indexOf('(') + 1;
            return new ReplyKind(firstWord(text.substring(reasonStart)), true);
        }
        return new ReplyKind(WITH_FIELDS.matcher(text).lookingAt() ? names(text) : firstWord(text), false);
    }

    private static String names(String message) {
        String withoutStrings = QUOTED.matcher(message).replaceAll("");
        String names = NAME.matcher(withoutStrings).results().map(MatchResult::group).distinct().limit(MAX_NAMES)
                .collect(Collectors.joining(" "));
        return names.isEmpty() ? VALUE : names;
    }

    private static String firstWord(String text) {
        Matcher word = FIRST_WORD.matcher(text);
        return word.lookingAt() ? word.group(1) : VALUE;
    }

    @Override
    public int compareTo(ReplyKind other) {
        return isRefusal == other.isRefusal ? name.compareTo(other.name) : Boolean.compare(isRefusal, other.isRefusal);
    }

    @Override
    public String toString() {
        return isRefusal ? "a refusal" : name;
    }
}
