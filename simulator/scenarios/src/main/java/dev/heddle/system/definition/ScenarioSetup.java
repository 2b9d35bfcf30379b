package dev.heddle.system.definition;

import dev.heddle.api.Setup;
import dev.heddle.harness.run.TargetFactory;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.support.text.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The user's settings, with the bugs and options that a scenario has declared. */
public final class ScenarioSetup implements Setup {

    private static final int DEFAULT_NODES = 4;

    private final int nodes;
    private final NetworkKind network;
    private final List<String> bugs;
    private final SortedMap<String, String> options;
    private final List<TargetFactory.Bug> knownBugs = new ArrayList<>();
    private final List<TargetFactory.Option> knownOptions = new ArrayList<>();

    /**
     * Creates a setup.
     *
     * @param bugs the ids of the enabled seeded bugs
     * @param options the values of the scenario's own options, by name
     */
    public ScenarioSetup(int nodes, NetworkKind network, List<String> bugs, SortedMap<String, String> options) {
        this.nodes = nodes;
        this.network = network;
        this.bugs = List.copyOf(bugs);
        this.options = new TreeMap<>(options);
    }

    /** Returns a setup with {@link #DEFAULT_NODES} nodes and no bugs or options. */
    public static ScenarioSetup on(NetworkKind network) {
        return new ScenarioSetup(DEFAULT_NODES, network, List.of(), new TreeMap<>());
    }

    @Override
    public int nodes() {
        return nodes;
    }

    @Override
    public int nodes(int least) {
        if (nodes < least) {
            throw new IllegalArgumentException(
                    "the scenario needs at least " + Quantity.of(least, "node") + ", but got " + nodes);
        }
        return nodes;
    }

    @Override
    public boolean isUdp() {
        return network == NetworkKind.UDP;
    }

    NetworkKind network() {
        return network;
    }

    @Override
    public boolean bug(String id, String summary, Map<String, String> needed, List<String> needs) {
        knownBugs.add(new TargetFactory.Bug(id, summary, new TreeMap<>(needed), needs));
        return bugs.contains(id);
    }

    @Override
    public String option(String name, String values, String summary) {
        knownOptions.add(new TargetFactory.Option(name, values, summary));
        return options.get(name);
    }

    @Override
    public <E extends Enum<E>> E option(String name, String summary, E otherwise) {
        SortedMap<String, E> values = new TreeMap<>();
        List<String> ids = new ArrayList<>();
        for (E constant : otherwise.getDeclaringClass().getEnumConstants()) {
            ids.add(id(constant));
            values.put(id(constant), constant);
        }
        String value = option(name, String.join("|", ids), summary + "; " + id(otherwise));
        if (value == null) {
            return otherwise;
        }
        // An option without a value is a switch.
        E chosen = values.get(value.isEmpty() ? "on" : value);
        if (chosen == null) {
            throw new IllegalArgumentException(
                    "option " + name + " must be one of " + String.join(", ", ids) + ", not '" + value + "'");
        }
        return chosen;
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
