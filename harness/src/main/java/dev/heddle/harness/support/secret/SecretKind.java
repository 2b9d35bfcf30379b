package dev.heddle.harness.support.secret;

import java.util.BitSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules that determine from a key and its value whether the value is a secret. */
enum SecretKind {
    /** Keys whose values are secret unless they are empty or a boolean flag. */
    PASSWORD("(?i)^(?!(null|none|nil|true|false|on|off|optional\\.empty|\\w+\\(\\))$)[^\\p{L}\\p{N}]*+.",
            "password", "passwd", "pwd", "passphrase", "secret", "credential", "apikey", "accesskey", "secretkey",
            "privatekey", "accountkey", "signingkey", "encryptionkey", "jaasconfig", "authuserinfo"),

    /**
     * Keys that protocols also use for harmless values, such as a fencing token. A secret value starts with an HTTP
     * authentication scheme, or contains a long word that is not a number, class name or field name.
     */
    TOKEN("^" + SecretKind.SCHEME + "|(?<![\\w+/.~-])(?=[\\d_+/.~-]*+[A-Za-z])[\\w+/.~-]{12,}+(?![\\[({]|=\\w)",
            "token", "authorization", "cookie", "jwt");

    /** The word before the credentials in an HTTP header. */
    static final String SCHEME = "(?i:Bearer|Basic|Digest|Negotiate|Token|ApiKey) ";

    private static final SecretKind[] ALL = values();

    /** The last two letters of all suffixes, used to rule out most keys quickly. */
    private static final BitSet LAST_LETTERS = Stream.of(ALL).flatMap(kind -> Stream.of(kind.endings))
            .mapToInt(ending -> lastLetters(ending, ending.length())).collect(BitSet::new, BitSet::set, BitSet::or);

    private final Pattern secretValue;

    private final String[] endings;

    SecretKind(String secretValue, String... endings) {
        this.secretValue = Pattern.compile(secretValue);
        this.endings = endings;
    }

    /** Returns the kind of the key that ends before the given index in a string, or null if the key is harmless. */
    static @Nullable SecretKind ofKey(String text, int end) {
        int singular = end > 0 && Character.toLowerCase(text.charAt(end - 1)) == 's' ? end - 1 : end;
        if (singular < 2 || !LAST_LETTERS.get(lastLetters(text, singular))) {
            return null;
        }
        for (SecretKind kind : ALL) {
            for (String ending : kind.endings) {
                if (endsWith(text, singular, ending)) {
                    return kind;
                }
            }
        }
        return null;
    }

    /** Returns the low five bits of two letters, which are the same in upper and lower case. */
    private static int lastLetters(String text, int end) {
        return text.charAt(end - 2) % 32 * 32 + text.charAt(end - 1) % 32;
    }

    /** Ignores case and punctuation, so that {@code API_KEY} ends with {@code apikey}. */
    private static boolean endsWith(String text, int end, String ending) {
        int left = ending.length();
        for (int i = end - 1; i >= 0 && left > 0; i--) {
            char c = text.charAt(i);
            if (c == '-' || c == '_' || c == '.') {
                continue;
            }
            left--;
            if (Character.toLowerCase(c) != ending.charAt(left)) {
                return false;
            }
        }
        return left == 0;
    }

    boolean isSecret(String value) {
        return secretValue.matcher(value).find();
    }
}
