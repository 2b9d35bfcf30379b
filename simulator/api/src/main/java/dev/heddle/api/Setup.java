package dev.heddle.api;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The user's settings, which a scenario method may take as its parameter. Calling {@code bug} or {@code option} also
 * declares that bug or option, so a scenario must make these calls unconditionally.
 */
public interface Setup {

    /** Returns the requested number of nodes, 4 by default. A scenario with a fixed set of nodes ignores it. */
    int nodes();

    /**
     * Returns the requested number of nodes.
     *
     * @throws IllegalArgumentException if it is below {@code least}
     */
    int nodes(int least);

    /** Returns true if the network between the nodes may lose, duplicate and reorder messages. */
    boolean isUdp();

    /**
     * Declares a bug that can be seeded, and returns true if it is enabled.
     *
     * @param id the name on the command line, as in {@code --bug lost-update}
     * @param summary a one-line description of what goes wrong
     */
    default boolean bug(String id, String summary) {
        return bug(id, summary, Map.of(), List.of());
    }

    /**
     * Declares a bug that has an effect only with certain options, and returns true if it is enabled.
     *
     * @param options the scenario's options that are set with the bug, unless the user sets them
     * @param needs additional command-line options that the user must pass
     */
    boolean bug(String id, String summary, Map<String, String> options, List<String> needs);

    /**
     * Declares a scenario option. Returns its value, an empty string if it is given without a value, or null if
     * it is not given.
     *
     * @param name the name on the command line, as in {@code --target-option retries=3}
     * @param values the possible values, such as {@code on|off} or {@code 1..9}; empty if the option takes no value
     * @param summary a one-line description of the effect and the default
     */
    @Nullable
    String option(String name, String values, String summary);

    /** Declares an option and returns its value, or {@code otherwise} if the option is not given. */
    default String option(String name, String values, String summary, String otherwise) {
        return Objects.requireNonNullElse(option(name, values, summary), otherwise);
    }

    /**
     * Declares an option whose values are the constants of an enum, in lower case. If the user gives the option without
     * a value, the result is the constant {@code ON}.
     *
     * @param otherwise the value if the user does not set one
     * @throws IllegalArgumentException if the user's value matches none of the constants
     */
    <E extends Enum<E>> E option(String name, String summary, E otherwise);
}
