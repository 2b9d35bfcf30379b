package dev.heddle.cli.init.draft;

import java.util.List;
import java.util.regex.Pattern;

/** The syntax of variables, which request files share with Postman. */
public final class Placeholders {
    /** Matches a variable. The group is the text between the braces. */
    public static final Pattern ANY = Pattern.compile("\\{\\{\\s*([^{}\\s][^{}]*?)\\s*}}");

    private Placeholders() {}

    public static String of(String variable) {
        return "{{" + variable + "}}";
    }

    /** Returns the variables and the named requests that a string refers to, without the dynamic variables. */
    static List<String> in(String text) {
        return ANY.matcher(text).results().map(found -> found.group(1)).filter(name -> !name.startsWith("$"))
                .map(name -> name.replaceAll("^%|\\.(response|request)\\..*", "")).distinct().toList();
    }
}
