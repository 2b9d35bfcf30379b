package dev.heddle.harness.support.text;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A filter that strips the parts that differ between runs, such as identity hashes, from an object's text. */
public final class StableText {
    /** Matches a long hash after any name, and a short one only after a class name, so that {@code key@17} stays. */
    private static final Pattern IDENTITY_HASH = Pattern.compile(
            "@(?:(?<=[\\w$;\\]\\[)]@)[0-9a-f]{5,8}|(?<=(?:\\b[A-Z]|[$;])\\w{0,100}@|[\\])]@)[0-9a-f]{1,4})\\b"
                    + "(?!\\.\\d)");
    /** Also matches the user and password of a URL, in group 1. A host such as {@code db} looks like a hash. */
    private static final Pattern LOGIN_OR_HASH =
            Pattern.compile("(://[^\\s/:,]*:[^\\s/,()\\[\\]]+@)|" + IDENTITY_HASH);

    /** Matches the hash of a class loader in the JVM's own messages: {@code loader 'app' @49d1f1f1}. */
    private static final Pattern LOADER_HASH = Pattern.compile("(loader (?:'[^']*'|[\\w.$]+)) @[0-9a-f]{1,8}\\b");
    private static final Pattern LAMBDA_NUMBER = Pattern.compile("\\$\\$Lambda[$/0-9a-zA-Z]*");

    /** Matches one of the jars that Typesafe Config lists, with its path on this machine, if a setting is missing. */
    private static final Pattern CONFIG_JAR = Pattern.compile(",reference\\.conf @ jar:\\S+/reference\\.conf: [\\d-]+");

    private StableText() {}

    /** Returns the text of an object; see {@link ObjectText}. */
    public static String of(Object object) {
        return of(ObjectText.of(object));
    }

    /** Rethrows errors that Heddle itself uses to end a step. Returns normally for anything the target throws. */
    public static void passOn(@Nullable Throwable thrown) {
        boolean ofTarget = thrown instanceof StackOverflowError || thrown instanceof OutOfMemoryError;
        if (thrown instanceof VirtualMachineError own && !ofTarget) {
            throw own;
        }
    }

    /** Returns a string without identity hashes and lambda numbers. */
    public static String of(String text) {
        String stable = text;
        if (stable.contains("$$Lambda")) {
            stable = LAMBDA_NUMBER.matcher(stable).replaceAll("\\$\\$Lambda");
        }
        if (stable.indexOf('@') < 0) {
            return stable;
        }
        if (stable.contains("reference.conf")) {
            stable = CONFIG_JAR.matcher(stable).replaceAll("");
        }
        if (stable.contains("loader ")) {
            stable = LOADER_HASH.matcher(stable).replaceAll("$1");
        }
        return stable.contains("://")
                ? LOGIN_OR_HASH.matcher(stable).replaceAll("$1")
                : IDENTITY_HASH.matcher(stable).replaceAll("");
    }
}
