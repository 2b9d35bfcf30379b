package dev.heddle.harness.support.text;

/** The text for a source line together with its method. */
public final class SourceLocation {
    private SourceLocation() {}

    /** Returns a location such as {@code Pool.java:41 (release)}. */
    public static String of(String file, int line, String method) {
        return file + ":" + line + " (" + methodInSource(method) + ")";
    }

    /**
     * Returns {@code handle} for {@code lambda$handle$3}, {@code lambda$handle$8d727ee8$1} (a serializable lambda),
     * {@code $anonfun$handle$3} and {@code handle_aroundBody2}.
     */
    public static String withoutNumbers(String method) {
        return method.replaceFirst("^(?:lambda|\\$anonfun)\\$(.+?)(?:\\$[0-9a-f]{1,8})?\\$\\d+$", "$1")
                .replaceFirst("_aroundBody\\d+$", "");
    }

    /** Scala puts the name of the class before that of some private methods. */
    private static String methodInSource(String method) {
        return withoutNumbers(method).replaceFirst("^.+\\$\\$(?=.)", "").replaceFirst("(?<=.)\\$\\d+$", "");
    }
}
