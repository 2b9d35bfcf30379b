package dev.heddle.harness.schedule.event;

import dev.heddle.harness.schedule.Form;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A description of an operation without its line number. It lets a replay find a preemption whose line has moved.
 *
 * @param method a name such as {@code Cache.put}, or an empty string if it is unknown
 * @param access words such as {@code write entries}; {@code sync} for an operation without a variable, such as a send;
 *     or an empty string if it is unknown
 */
public record CodePoint(String method, String access) {
    public static final CodePoint UNKNOWN = new CodePoint("", "");

    private static final Pattern WORDS =
            Pattern.compile("(?: in (?<method>\\S+))?(?: before (?<access>(?:read|write) \\S+|sync))?");

    /** @param variable the qualified name of a field or a class, or an empty string */
    public static CodePoint of(String method, String variable, boolean writes) {
        // The names of generated classes differ between runs after their first dollar sign.
        String name = variable.startsWith("[")
                ? "array"
                : variable.replaceFirst("\\$\\$.*", "").replaceFirst(".*[./]", "").replaceFirst("[^\\w\\p{L}].*", "");
        String verb = writes ? "write " : "read ";
        return new CodePoint(method, name.isEmpty() ? "sync" : verb + name);
    }

    CodePoint withoutAccess() {
        return new CodePoint(method, "");
    }

    /** Returns false if this point names an access, and an actual operation is another. */
    public boolean allowsAccessOf(CodePoint actual) {
        return access.isEmpty() || access.equals(actual.access);
    }

    /** Returns false if this point names a method, and an actual operation is in another. */
    public boolean allowsMethodOf(CodePoint actual) {
        return method.isEmpty() || method.equals(actual.method);
    }

    /** Parses a {@link #suffix}. */
    static CodePoint parse(Form form, String suffix) {
        Matcher words = WORDS.matcher(suffix);
        if (!words.matches()) {
            throw form.mismatch();
        }
        String method = words.group("method");
        String access = words.group("access");
        return new CodePoint(method == null ? "" : method, access == null ? "" : access);
    }

    /** Returns the end of a line in a schedule, such as {@code " in Cache.put before write entries"}. */
    String suffix() {
        return (method.isEmpty() ? "" : " in " + method) + (access.isEmpty() ? "" : " before " + access);
    }
}
