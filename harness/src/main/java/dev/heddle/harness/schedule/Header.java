package dev.heddle.harness.schedule;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The header of a schedule: everything besides the events that a replay needs.
 *
 * @param target the name of a bundled target, or the class name of a scenario
 * @param nodes the number of nodes
 * @param network the kind of network
 * @param seed the seed of the target's own random numbers
 * @param bugs the ids of the enabled bugs, in the order given
 * @param targetOptions the target's options
 * @param timing when timers may fire
 * @param real the replacements that are turned off
 * @param checks the selected invariants
 * @param violation the failure signature of the recorded violation, or empty
 * @param servers the servers outside the JVM with their major versions, such as {@code postgresql-15}
 */
public record Header(
        String target,
        int nodes,
        NetworkKind network,
        long seed,
        List<String> bugs,
        SortedMap<String, String> targetOptions,
        Timing timing,
        Set<Replacement> real,
        Checks checks,
        String violation,
        List<String> servers) {
    public Header {
        bugs = List.copyOf(bugs);
        real = Replacement.setOf(real);
        servers = List.copyOf(servers);
        targetOptions = Collections.unmodifiableSortedMap(new TreeMap<>(targetOptions));
    }

    /** Creates a header with a FIFO network, asynchronous timing, no bugs, no options and no violation. */
    public static Header of(String target, int nodes, long seed) {
        return new Header(target, nodes, NetworkKind.FIFO, seed, List.of(), new TreeMap<>(), Timing.ASYNCHRONOUS,
                Set.of(), Checks.DEFAULT, "", List.of());
    }

    /** Returns the same header with a different failure signature; an empty string removes it. */
    public Header withViolation(String signature) {
        return new Header(target, nodes, network, seed, bugs, targetOptions, timing, real, checks, signature, servers);
    }

    public Header withBugs(List<String> ids) {
        return new Header(target, nodes, network, seed, ids, targetOptions, timing, real, checks, violation, servers);
    }

    public Header withNodes(int count) {
        return new Header(target, count, network, seed, bugs, targetOptions, timing, real, checks, violation, servers);
    }

    public Header withTargetOptions(SortedMap<String, String> options) {
        return new Header(target, nodes, network, seed, bugs, options, timing, real, checks, violation, servers);
    }

    public Header withTiming(Timing other) {
        return new Header(target, nodes, network, seed, bugs, targetOptions, other, real, checks, violation, servers);
    }

    public Header withReal(Set<Replacement> other) {
        return new Header(target, nodes, network, seed, bugs, targetOptions, timing, other, checks, violation, servers);
    }

    public Header withNetwork(NetworkKind kind) {
        return new Header(target, nodes, kind, seed, bugs, targetOptions, timing, real, checks, violation, servers);
    }

    public Header withSeed(long other) {
        return new Header(target, nodes, network, other, bugs, targetOptions, timing, real, checks, violation, servers);
    }

    public Header withChecks(Checks other) {
        return new Header(target, nodes, network, seed, bugs, targetOptions, timing, real, other, violation, servers);
    }

    public Header withServers(Collection<String> others) {
        return new Header(target, nodes, network, seed, bugs, targetOptions, timing, real, checks, violation,
                List.copyOf(others));
    }
}
