package dev.heddle.api;

import dev.heddle.harness.run.TargetFactory;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The user's settings, which a scenario method may take as its parameter. Calling {@code bug} or {@code option} also
 * declares that bug or option, so a scenario must make these calls unconditionally.
 */
public final class Setup {
    /** The number of nodes if the user sets none. */
    public static final int DEFAULT_NODES = 4;

    private final int nodes;
    private final NetworkKind network;
    private final List<String> bugs;
    private final SortedMap<String, String> options;
    private final List<TargetFactory.Bug> knownBugs = new ArrayList<>();
    private final List<TargetFactory.Option> knownOptions = new ArrayList<>();

    /**
     * Creates a setup.
     *
     * @param bugs the ids of the seeded bugs that are on
     * @param options the values of the scenario's own options, by name
     */
    public Setup(int nodes, NetworkKind network, List<String> bugs, SortedMap<String, String> options) {
        this.nodes = nodes;
        this.network = network;
        this.bugs = List.copyOf(bugs);
        this.options = new TreeMap<>(options);
    }

    /** Returns a setup with {@link #DEFAULT_NODES} nodes, without bugs and options. */
    public static Setup on(NetworkKind network) {
        return new Setup(DEFAULT_NODES, network, List.of(), new TreeMap<>());
    }

    /** Returns the number of nodes that the user wants; a scenario of fixed nodes ignores it. */
    public int nodes() {
        return nodes;
    }

    /** Returns the number of nodes that the user wants. Refuses a number below the given minimum. */
    public int nodes(int least) {
        if (nodes < least) {
            throw new IllegalArgumentException(
                    "the scenario needs at least " + Quantity.of(least, "node") + ", not " + nodes);
        }
        return nodes;
    }

    /** Returns the network between the nodes. */
    public NetworkKind network() {
        return network;
    }

    /**
     * Declares a bug that can be seeded, and returns true if it is on.
     *
     * @param id the name on the command line, as in {@code --bug lost-update}
     * @param summary one line about what goes wrong
     */
    public boolean bug(String id, String summary) {
        return bug(new TargetFactory.Bug(id, summary));
    }

    /** Declares a bug that needs options to have an effect, and returns true if it is on. */
    public boolean bug(TargetFactory.Bug bug) {
        knownBugs.add(bug);
        return bugs.contains(bug.id());
    }

    /**
     * Declares an option of the scenario, and returns its value; an empty text if it is given without a value, and null
     * if it is not given.
     *
     * @param name the name on the command line, as in {@code --target-option retries=3}
     * @param values a description of the possible values, such as {@code on|off} or {@code 1..9}; empty if there is
     *     none
     * @param summary one line about the effect and the default
     */
    public String option(String name, String values, String summary) {
        knownOptions.add(new TargetFactory.Option(name, values, summary));
        return options.get(name);
    }

    /** Declares an option and returns its value, or {@code otherwise} if the option is not set. */
    public String option(String name, String values, String summary, String otherwise) {
        String value = option(name, values, summary);
        return value == null ? otherwise : value;
    }

    /**
     * Declares an option whose values are the constants of an enum, in lower case. Given without a value, it is {@code
     * on}.
     *
     * @param summary one line about the effect
     * @param otherwise the value if the user sets none
     */
    public <E extends Enum<E>> E option(String name, String summary, E otherwise) {
        SortedMap<String, E> values = new TreeMap<>();
        List<String> ids = new ArrayList<>();
        for (E constant : otherwise.getDeclaringClass().getEnumConstants()) {
            ids.add(id(constant));
            values.put(id(constant), constant);
        }
        String value = option(name, String.join("|", ids), summary + "; " + id(otherwise));
        if (value != null && !values.containsKey(value.isEmpty() ? "on" : value)) {
            throw new IllegalArgumentException(
                    "option " + name + " must be one of " + String.join(", ", ids) + ", not '" + value + "'");
        }
        return value == null ? otherwise : values.get(value.isEmpty() ? "on" : value);
    }

    private static String id(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the bugs that were declared. */
    public List<TargetFactory.Bug> knownBugs() {
        return knownBugs;
    }

    /** Returns the options that were declared. */
    public List<TargetFactory.Option> knownOptions() {
        return knownOptions;
    }
}
