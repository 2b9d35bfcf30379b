package dev.heddle.cli.init.draft;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The syntax of variables, which request files share with Postman. */
public final class Placeholders {
    /** Matches a variable. The group is the text between the braces. */
    public static final Pattern ANY = Pattern.compile("\\{\\{\\s*([^{}\\s][^{}]*?)\\s*}}");

    /** Matches whatever the parser of request files takes for a variable. The group is the text between the braces. */
    private static final Pattern REFERENCE = Pattern.compile("\\{\\{([^{}]+)}}");
    /** Matches the variables that cannot reach outside of their file: names that it defines, and generated values. */
    private static final Pattern HARMLESS = Pattern.compile(
            "[\\w-]+|\\$(uuid|timestamp|isoTimestamp|randomInt|random\\.integer\\(\\d+, \\d+\\))");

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
        return REFERENCE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(
                HARMLESS.matcher(found.group(1)).matches() ? found.group() : withoutAny(found.group())));
    }

    /** Returns the variables and the named requests that a string refers to, without the dynamic variables. */
    static List<String> in(String text) {
        return ANY.matcher(text).results().map(found -> found.group(1)).filter(name -> !name.startsWith("$"))
                .map(name -> name.replaceAll("^%|\\.(response|request)\\..*", "")).distinct().toList();
    }
}
