package dev.heddle.harness.world.call;

import dev.heddle.harness.support.secret.Secrets;
import java.util.regex.Pattern;

/**
 * The purpose of a call, without the values that differ between requests.
 *
 * @param text a short name, such as {@code insert into orders} or {@code POST /charges/*}
 * @param fingerprint a hash that tells calls with the same text apart, or 0
 * @param statement the SQL of the call, or an empty string
 */
public record CallPurpose(String text, Consequence consequence, int fingerprint, String statement) {
    private static final Pattern ARGUMENTS = Pattern.compile("(?s)\\s*[(\\[{\"?=].*");
    private static final Pattern ID = Pattern.compile("(?<![\\w-])(?!v\\d/)[\\w-]*\\d[\\w-]*");
    private static final Pattern READ =
            Pattern.compile("(?i)(\\w+\\.)?(get|head|query|read|replay|load|find|login)");

    private static final CallPurpose REPLY_TO_READ = new CallPurpose("response", Consequence.NONE);
    private static final CallPurpose REPLY_TO_WRITE = new CallPurpose("response", Consequence.VISIBLE);

    /** The purpose of a request that cannot be read. Only their occurrences tell such requests apart. */
    static final CallPurpose ENCRYPTED = new CallPurpose("encrypted request", Consequence.VISIBLE);

    /** The effect that a call has on its peer. Faults at the first kind are the most likely to expose a bug. */
    public enum Consequence {
        /** A change that others can see, such as a commit. */
        VISIBLE,
        /** A change that a later call completes, or a message whose effect is unknown. */
        TENTATIVE,
        NONE
    }

    public CallPurpose {
        text = Secrets.mask(text);
    }

    public CallPurpose(String text, Consequence consequence, int fingerprint) {
        this(text, consequence, fingerprint, "");
    }

    public CallPurpose(String text, Consequence consequence) {
        this(text, consequence, 0);
    }

    /** Returns the purpose of a request with the given text. Its verb suggests whether it changes anything. */
    public static CallPurpose of(String request) {
        return new CallPurpose(withoutIds(ARGUMENTS.matcher(request).replaceFirst("")),
                READ.matcher(request).lookingAt() ? Consequence.NONE : Consequence.VISIBLE);
    }

    /** Returns the purpose of the reply to a client's command. */
    static CallPurpose ofReplyTo(String command) {
        return READ.matcher(command).lookingAt() ? REPLY_TO_READ : REPLY_TO_WRITE;
    }

    /** Replaces each word that contains a digit with an asterisk. */
    public static String withoutIds(String text) {
        return ID.matcher(text).replaceAll("*");
    }
}
