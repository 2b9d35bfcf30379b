package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.host.Impairment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A fault that can be enabled. It is configured only in its declaration, and {@link Faults} lists it. */
public final class FaultKind {
    /** The {@linkplain #family family} of the faults that keep a running node from being heard. */
    static final String ISOLATION = "isolation";

    private final String id;
    private String family;
    private List<Verb> verbs;
    private List<Move> moves;
    private List<Impairment> impairments = List.of();
    private Set<NetworkKind> networks = EnumSet.allOf(NetworkKind.class);
    private FaultKind drawnWith = this;
    private Severity severity = Severity.COMMON;
    private List<FaultKind> prerequisites = List.of();
    private Predicate<World> applies = world -> true;
    private Predicate<World> hasSubject = world -> true;
    private Predicate<World> tookEffect = world -> true;
    private Function<Duration, Optional<Duration>> bound = maxClockSkew -> Optional.empty();

    /** The category that determines which options enable a fault. */
    private enum Severity {
        /** A fault that every target is expected to tolerate. */
        COMMON,
        /** A fault that may break a correct target. Enabled by name, by {@code all}, or by the target itself. */
        HARSH,
        /** A fault that hardly any target tolerates. Enabled only by name. */
        BYZANTINE
    }

    /**
     * Creates a fault that applies to every kind of network.
     *
     * @param id the name on the command line
     * @param verbs the parsers for its event lines
     * @param moves the moves that cause the fault
     */
    FaultKind(String id, List<Verb> verbs, List<Move> moves) {
        this.id = id;
        family = id;
        this.verbs = List.copyOf(verbs);
        this.moves = List.copyOf(moves);
    }

    /** Creates a fault with a single schedule keyword and a single {@link Move}. */
    FaultKind(String id, Verb verb, Move move) {
        this(id, List.of(verb), List.of(move));
    }

    /** Returns an {@linkplain #harsh opt-in} fault that consists of the given packet impairments. */
    static FaultKind of(String id, Impairment... impairments) {
        // It has no moves. A search admits it at the first packet that it can impair.
        return new FaultKind(id, List.of(), List.of()).with(impairments).harsh().onlyIf(world -> false);
    }

    /** Returns this fault, extended with the given socket packet impairments. */
    FaultKind with(Impairment... more) {
        impairments = List.of(more);
        return this;
    }

    /** Returns this fault, extended with another kind of event. */
    FaultKind with(Verb verb, Move move) {
        verbs = Stream.concat(verbs.stream(), Stream.of(verb)).toList();
        moves = Stream.concat(moves.stream(), Stream.of(move)).toList();
        return this;
    }

    /** Returns this fault as a member of a {@link #family}. */
    FaultKind inFamily(String name) {
        family = name;
        return this;
    }

    /**
     * Returns the name of the faults that look alike to the other nodes, and so tend to expose the same bugs. By
     * default, a fault is the only member of a family with its own name.
     */
    public String family() {
        return family;
    }

    /** Returns this fault, restricted to one kind of network. */
    FaultKind on(NetworkKind network) {
        networks = EnumSet.of(network);
        return this;
    }

    /** Returns this fault, enabled only in executions that also enable {@code other}. */
    FaultKind after(FaultKind other) {
        drawnWith = other;
        return needing(other);
    }

    /** Returns this fault, which is incomplete without one of the others. */
    FaultKind needing(FaultKind... others) {
        prerequisites = List.of(others);
        return this;
    }

    /** Returns the faults that accompany this one even when a search tries it alone. */
    public List<FaultKind> prerequisites() {
        return prerequisites;
    }

    /** Returns this fault, with moves that are impossible until the system meets a condition. */
    FaultKind onlyIf(Predicate<World> condition) {
        applies = condition;
        return this;
    }

    /** Returns false if the system has no place for the fault's moves, as a single node has none for a partition. */
    public boolean appliesTo(World world) {
        return applies.test(world);
    }

    /** Returns this fault, which can be injected at any time, but acts on something that a system may never use. */
    FaultKind actingOn(Predicate<World> isUsed) {
        hasSubject = isUsed;
        return this;
    }

    /** Returns false if the execution has not yet used the subject of the fault, such as a disk. */
    public boolean hasSubject(World world) {
        return hasSubject.test(world);
    }

    /** Returns this fault, enabled only on request because a correct target may fail to tolerate it. */
    FaultKind harsh() {
        severity = Severity.HARSH;
        return this;
    }

    /** Returns this fault, enabled only by name because hardly any target tolerates it. */
    FaultKind byzantine() {
        severity = Severity.BYZANTINE;
        return this;
    }

    /** Returns this fault, taking effect only in executions that meet a condition. */
    FaultKind actingIf(Predicate<World> condition) {
        tookEffect = condition;
        return this;
    }

    /** Returns false if a finished execution had nothing for the fault to act on, such as a disk. */
    boolean canHaveActed(World world) {
        return hasSubject(world) && tookEffect.test(world);
    }

    /**
     * Returns this fault, with a limit on the duration or the offset that a search draws for it.
     *
     * @param largest returns the limit, given the target's maximum clock skew
     */
    FaultKind upTo(UnaryOperator<Duration> largest) {
        bound = largest.andThen(Optional::of);
        return this;
    }

    /** Returns the largest duration or offset that a search draws, or empty if the fault has no such limit. */
    public Optional<Duration> bound(Duration maxClockSkew) {
        return bound.apply(maxClockSkew);
    }

    /** Returns the command-line name. */
    public String id() {
        return id;
    }

    /** Returns the parsers for the fault's event lines. */
    public List<Verb> verbs() {
        return verbs;
    }

    /** Returns the generators that inject this fault during a search. */
    public List<Move> moves() {
        return moves;
    }

    /** Returns the impairments that the fault applies to socket packets. */
    public List<Impairment> impairments() {
        return impairments;
    }

    /** Returns the names of the moves and impairments, which users refer to when setting weights. */
    public List<String> weightNames() {
        List<String> names = new ArrayList<>();
        for (Move move : moves) {
            names.add(move.name());
        }
        for (Impairment impairment : impairments) {
            names.add(impairment.id());
        }
        return names;
    }

    /** Returns true if the fault can occur on this kind of network. */
    public boolean existsOn(NetworkKind network) {
        return networks.contains(network);
    }

    /** Returns true if every target is expected to tolerate the fault. */
    boolean isCommon() {
        return severity == Severity.COMMON;
    }

    /** Returns true if the fault is not part of {@code all}. */
    boolean isByzantine() {
        return severity == Severity.BYZANTINE;
    }

    /** Returns the fault that this one depends on (see {@link #after}), or this fault itself. */
    public FaultKind drawnWith() {
        return drawnWith;
    }

    @Override
    public String toString() {
        return id;
    }
}
