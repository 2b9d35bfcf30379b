package dev.heddle.requests.draft;

import java.util.List;
import java.util.regex.Pattern;

/** The syntax of variables, which request files share with Postman. */
public final class Placeholders {
    /** Matches a variable. The group is the text between the braces. */
    public static final Pattern ANY = Pattern.compile("\\{\\{\\s*([^{}\\s][^{}]*?)\\s*}}");

    /** A pattern for the variables that cannot reach outside of their file: its own names, and generated values. */
    private static final String HARMLESS =
            "[\\w-]+|\\$(uuid|timestamp|isoTimestamp|randomInt|random\\.integer\\(\\d+, \\d+\\))";
    /** Matches the first of two braces, unless they start a harmless variable. */
    private static final Pattern OTHER_START = Pattern.compile("\\{(?=\\{)(?!\\{(" + HARMLESS + ")}})");

    private Placeholders() {}

    public static String of(String variable) {
        return "{{" + variable + "}}";
    }

    /** Returns a string in which nothing is read as a variable. */
    public static String withoutAny(String text) {
        return text.replaceAll("\\{(?=\\{)", "{ ");
    }

    /** Returns a string in which only harmless variables are still read as variables. */
    static String withOnlyHarmless(String text) {
        return OTHER_START.matcher(text).replaceAll("{ ");
    }

    /** Returns the variables and the named requests that a string refers to, without the dynamic variables. */
    static List<String> in(String text) {
        return ANY.matcher(text).results().map(found -> found.group(1)).filter(name -> !name.startsWith("$"))
                .map(name -> name.replaceAll("^%|\\.(response|request)\\..*", "")).distinct().toList();
    }
}
