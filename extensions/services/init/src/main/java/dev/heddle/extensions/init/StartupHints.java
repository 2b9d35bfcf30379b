package dev.heddle.extensions.init;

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
    private static final Pattern MISSING_BEAN =
            Pattern.compile("required a bean|NoSuchBeanDefinition|No qualifying bean");
    /** Matches Spring's annotation for the profiles of a bean. The group is the argument. */
    private static final Pattern PROFILES = Pattern.compile("@Profile\\(([^\\n]*)\\)");
    /** Matches a profile in such an argument, unless it is negated or is the name of a constant. */
    private static final Pattern PROFILE = Pattern.compile("(?<=[\"&|(])\\s*([a-zA-Z][\\w.-]*)(?=\\s*[\"&|)])");
    private static final Pattern MISSING_SCENARIO = Pattern.compile("cannot find class '[^']*Scenario'");
    private static final int MAX_NAMES = 20;

    /** Returns a line for each fix that may help against an error. */
    public List<String> lines(String error) {
        if (MISSING_SCENARIO.matcher(error).find()) {
            return List.of("compile the scenario against heddle.jar, and add its classes to --classpath");
        }
        List<String> hints = new ArrayList<>();
        if (MISSING_BEAN.matcher(error).find()) {
            hints.add("for a missing bean, add its profile to .property(\"" + SpringSettings.ACTIVE + "\", ...)");
            List<String> profiles = profiles();
            if (!profiles.isEmpty()) {
                hints.add("the sources have beans for these profiles: " + Excerpt.ofList(profiles, MAX_NAMES));
            }
        }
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

    private List<String> profiles() {
        return PROFILES.matcher(sources).results().flatMap(annotation -> PROFILE.matcher(annotation.group(1)).results())
                .map(profile -> profile.group(1)).distinct().toList();
    }

    private List<String> unsetVariables() {
        return VARIABLE.matcher(sources).results().map(found -> found.group(1)).distinct()
                .filter(name -> !scenario.contains('"' + name + '"')).toList();
    }
}
