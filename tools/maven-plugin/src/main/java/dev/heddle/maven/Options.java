package dev.heddle.maven;

import java.util.ArrayList;
import java.util.List;

/** The command-line arguments. Unset parameters are omitted. */
final class Options {
    private final List<String> arguments = new ArrayList<>();

    Options(String... first) {
        arguments.addAll(List.of(first));
    }

    /** Adds an option, unless its value is absent. */
    Options put(String name, Object value) {
        if (value != null && !value.toString().isBlank()) {
            arguments.add(name);
            arguments.add(value.toString().strip());
        }
        return this;
    }

    /** Adds an option for each value. */
    Options putAll(String name, List<String> values) {
        if (values != null) {
            values.forEach(value -> put(name, value));
        }
        return this;
    }

    /** Adds arguments unchanged. */
    Options add(List<String> more) {
        arguments.addAll(more);
        return this;
    }

    List<String> list() {
        return List.copyOf(arguments);
    }
}
