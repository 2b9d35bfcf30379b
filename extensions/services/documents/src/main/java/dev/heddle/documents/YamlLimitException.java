package dev.heddle.documents;

/** Thrown if YAML is nested too deeply or expands to too much data. Callers in other class loaders go by its name. */
final class YamlLimitException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    YamlLimitException(String message) {
        super(message);
    }
}
