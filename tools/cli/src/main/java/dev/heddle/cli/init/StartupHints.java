package dev.heddle.cli.init;

import dev.heddle.harness.support.text.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The likely fixes for a service that does not start.
 *
 * @param sources the text of the service's source files
 * @param scenario the text of its scenario
 */
public record StartupHints(String sources, String scenario) {
    /** Matches Java, Kotlin or Scala code that reads an environment variable. The group is the variable's name. */
    private static final Pattern VARIABLE = Pattern.compile("(?:\\bgetenv(?:\\(\\)\\s*\\.get\\w*)?"
            + "|\\bsys\\.env(?:\\.get\\w*)?|\\benvOr(?:Else|None))\\(\\s*\"(\\w+)\"\\s*[,)]");
    private static final int MAX_NAMES = 20;

    /** Returns a line for each fix. */
    public List<String> lines() {
        List<String> hints = new ArrayList<>();
        hints.add("for a missing setting, add .env(NAME, VALUE) or .property(NAME, VALUE) to the process");
        List<String> unset = unsetVariables();
        if (!unset.isEmpty()) {
            hints.add("the sources read these variables, which the scenario does not set: "
                    + Excerpt.ofList(unset, MAX_NAMES));
        }
        hints.add("for a missing server, add .uses(...) with Postgres, Kafka or an HttpService");
        hints.add("for a missing table, add .script(FILE) to the database");
        hints.add("for an invalid request, edit the line that the error names");
        return hints;
    }

    private List<String> unsetVariables() {
        return VARIABLE.matcher(sources).results().map(found -> found.group(1)).distinct()
                .filter(name -> !scenario.contains('"' + name + '"')).toList();
    }
}
