package dev.heddle.harness.schedule;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The table of the parts of an actor system that Heddle replaces. Each row defines a value of the setting {@code real},
 * which turns the replacement off, and the line that a pass shows if the replacement was used.
 */
public enum Replacement {
    REMOTING("Artery", "handshakes, compression and retransmission"),
    SCHEDULER("the scheduler", "a thread and a timer wheel, with their races and late ticks"),
    BOOTSTRAP("Cluster Bootstrap", "service discovery and HTTP probes, with their delays and stale results"),
    LEASE("the lease", "partitions between a node and its server, and the lease's code, except the Kubernetes actor"),
    JOURNAL("the journal", "the plugin's code, the usual delay of a recovery, and gaps in query results"),
    SNAPSHOT_STORE("the snapshot store", "the plugin's code, and slow or damaged reads"),
    STATE_STORE("the durable state store", "the plugin's code, its timeouts, and slow or failing reads"),
    DURABLE_DATA("the store of durable distributed data", "LMDB, write-behind, and failing writes");

    private final String part;
    private final String lacks;

    Replacement(String part, String lacks) {
        this.part = part;
        this.lacks = lacks;
    }

    /** Returns the name in settings and schedules. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns a noun phrase for the real part. */
    public String part() {
        return part;
    }

    /** Returns a noun phrase for the behavior of the real part that the replacement lacks. */
    public String lacks() {
        return lacks;
    }

    /** Returns the ids of all replacements, in table order. */
    public static List<String> ids() {
        return Stream.of(values()).map(Replacement::id).toList();
    }

    /**
     * Returns the replacements with the given ids.
     *
     * @throws IllegalArgumentException if an id is unknown
     */
    public static Set<Replacement> parse(List<String> ids) {
        for (String id : ids) {
            if (!ids().contains(id)) {
                throw new IllegalArgumentException(
                        "unknown replacement '" + id + "' (known replacements: " + String.join(", ", ids()) + ")");
            }
        }
        return setOf(Stream.of(values()).filter(replacement -> ids.contains(replacement.id())).toList());
    }

    /** Returns an unmodifiable set that iterates in table order. */
    public static Set<Replacement> setOf(Collection<Replacement> replacements) {
        Set<Replacement> set = EnumSet.noneOf(Replacement.class);
        set.addAll(replacements);
        return Collections.unmodifiableSet(set);
    }
}
