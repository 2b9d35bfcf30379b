package dev.heddle.loading;

import dev.heddle.harness.schedule.Similarity;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The message for a missing scenario class, with the most similar scenario on the classpath. */
final class NearestNames {
    private static final String SCENARIO = ".*\\)Ldev/heddle/api/(Actor|Process)?Scenario;";

    private NearestNames() {}

    static String explain(String wanted, ClassPath classPath) {
        String simple = simpleName(wanted);
        List<String> similar = classPath.classNames()
                .filter(name -> Similarity.nearest(simple, List.of(simpleName(name))).isPresent())
                .toList();
        if (similar.stream().anyMatch(name -> name.indexOf('\uFFFD') >= 0)) {
            return "the class '" + wanted + "' cannot be found: the locale cannot encode all characters in its name; "
                    + "set the environment variable LC_ALL to C.UTF-8";
        }
        Map<String, String> scenarios = similar.stream()
                .filter(name -> isScenario(name.replace('.', '/'), classPath))
                .collect(Collectors.toMap(NearestNames::simpleName, name -> name, (first, other) -> first,
                        TreeMap::new));
        return "cannot find class '" + wanted + "' on the classpath" + Similarity.nearest(simple, scenarios.keySet())
                .map(near -> "; did you mean " + scenarios.get(near) + "?")
                .orElse("; add the jar or directory that contains it");
    }

    /** Returns true if a class or a superclass declares or calls a method that returns a scenario. */
    private static boolean isScenario(String name, ClassPath classPath) {
        byte[] bytes = name == null ? null : classPath.read(name + ".class");
        if (bytes == null || ClassFile.javaVersion(bytes) == 0) {
            return false;
        }
        return ClassFile.mentions(bytes, text -> text.matches(SCENARIO))
                || isScenario(ClassFile.superclass(bytes), classPath);
    }

    private static String simpleName(String name) {
        return name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }
}
