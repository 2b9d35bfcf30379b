package dev.heddle.harness.support.secret;

import dev.heddle.harness.support.Contract;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.secret.SecretScanner.Range;
import java.util.HexFormat;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Secret masking, which replaces values whose keys suggest a secret with the mask {@code MASKED}.
 *
 * <p>A string is masked when it enters a record that is only shown or saved, such as an event, a violation or a log
 * line. This happens before it is shortened or escaped, which may separate a value from its key. The application and
 * the properties see the real values. A mask says nothing about its value, so messages that differ only in a secret are
 * told apart by their occurrence number. A mask that a replay must restore has a number; see {@link SecretStore}.
 * Masking is idempotent.
 */
public final class Secrets {
    /** The prefix of every mask. */
    public static final String MASKED = "MASKED";

    static final Pattern NUMBERED = Pattern.compile(MASKED + "_([0-9]{1,9})");

    private static final String HASHED = MASKED + "#";
    private static final Pattern WITH_HASH = Pattern.compile(HASHED + "[0-9a-f]*");

    /** Matches a value that is unlikely to occur in a text by chance. A word such as "password" would. */
    private static final Pattern DISTINCTIVE = Pattern.compile("(?=.*[^a-z])(?!.*" + MASKED + ").{8,}");

    /** The secrets that are masked even without a key, as among the values of a statement. */
    private static final CopyOnWriteArrayList<String> KNOWN = new CopyOnWriteArrayList<>();

    private Secrets() {}

    /** Masks a value in all texts from now on, unless it is short or an ordinary word. */
    public static void alwaysMask(String value) {
        if (DISTINCTIVE.matcher(value).matches()) {
            KNOWN.addIfAbsent(value);
        }
    }

    /** Returns a string with its secrets masked, or null if the string is null. */
    @Contract("!null -> !null")
    public static @Nullable String mask(@Nullable String text) {
        if (text == null) {
            return null;
        }
        String masked = text.contains(HASHED) ? WITH_HASH.matcher(text).replaceAll(MASKED) : text;
        for (int i = 0; i < KNOWN.size(); i++) {
            masked = masked.replace(KNOWN.get(i), MASKED);
        }
        // A secret with quotes or brackets can hide another one, which appears once the first is masked.
        for (String before = null; !masked.equals(before);) {
            before = masked;
            masked = replace(before, secret -> MASKED);
        }
        return masked;
    }

    /** Masks a whole value if its key marks it as a secret, and otherwise the secrets within the value. */
    public static String mask(String key, String value) {
        return isSecret(key, value) ? MASKED : mask(value);
    }

    /** Masks an argument such as {@code --option=password=a,b}, whose value extends to its end. */
    public static String maskArgument(String argument) {
        return replaceInArgument(argument, secret -> numbered(1));
    }

    /** Masks a line of source code. Only string literals are changed. */
    public static String maskSource(String line) {
        return replace(line, secret -> MASKED,
                start -> line.substring(0, start).replace("\\\"", "").chars().filter(c -> c == '"').count() % 2 == 1);
    }

    /** Returns true if a masked string matches an unmasked one. */
    public static boolean matches(String masked, String real) {
        return masked.equals(real) || (masked.contains(MASKED) && masked.equals(mask(real)));
    }

    /** Returns true if a value must be masked because of its key. */
    public static boolean isSecret(String key, String value) {
        SecretKind kind = SecretKind.ofKey(key, key.length());
        return kind != null && value != null && !isMask(value) && kind.isSecret(value);
    }

    /** Replaces each secret in a string with the result of a function. */
    public static String replace(String text, UnaryOperator<String> replacement) {
        return replace(text, replacement, start -> true);
    }

    private static String replace(String text, UnaryOperator<String> replacement, IntPredicate mayStartAt) {
        Range secret = SecretScanner.next(text, 0);
        if (secret == null) {
            return text;
        }
        StringBuilder out = new StringBuilder();
        int copied = 0;
        while (secret != null) {
            String value = text.substring(secret.start(), secret.end());
            if (!isMask(value) && mayStartAt.test(secret.start())) {
                out.append(text, copied, secret.start()).append(replacement.apply(value));
                copied = secret.end();
            }
            secret = SecretScanner.next(text, Math.max(copied, secret.start()));
        }
        return out.append(text, copied, text.length()).toString();
    }

    static String replaceInArgument(String argument, UnaryOperator<String> replacement) {
        int equals = argument.indexOf('=', argument.startsWith("--") ? argument.indexOf('=') + 1 : 0);
        String value = argument.substring(equals + 1);
        return equals > 0 && isSecret(argument.substring(0, equals), value)
                ? argument.substring(0, equals + 1) + replacement.apply(value)
                : replace(argument, replacement);
    }

    /** Returns true for a mask, even if an ellipsis has cut it short. */
    private static boolean isMask(String value) {
        int cut = value.indexOf('…');
        return value.startsWith(MASKED) || (cut > 0 && MASKED.startsWith(value.substring(0, cut)));
    }

    static String numbered(int number) {
        return MASKED + "_" + number;
    }

    /** Replaces numbered masks, which commands and options use, with the plain mask. */
    static String withoutNumbers(String text) {
        return NUMBERED.matcher(text).replaceAll(MASKED);
    }

    /**
     * Marks a secret whose key is not part of the text, such as a field of a case class. Strings with different secrets
     * stay different, so that invariants can compare them, until {@link #mask} removes the hash.
     */
    public static String mark(String value) {
        long hash = 0;
        for (int i = 0; i < value.length(); i++) {
            hash = Mix64.mix(hash, value.charAt(i));
        }
        return HASHED + HexFormat.of().toHexDigits(hash);
    }
}
