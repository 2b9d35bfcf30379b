package dev.heddle.harness.fault;

import dev.heddle.harness.delivery.Impairment;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.world.World;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A fault that can be switched on. {@link Faults} lists all of them. */
public final class FaultKind {
    private final String id;
    private final List<Verb> verbs;
    private final List<Move> moves;
    private final List<Impairment> impairments;
    private final Set<NetworkKind> networks;
    private final FaultKind cause;
    private final Severity severity;
    private final Predicate<World> hasSubject;

    /** The group that decides which options switch a fault on. */
    private enum Severity {
        /** A fault that every target is expected to tolerate. */
        COMMON,
        /** A fault that may break a correct target. Enabled by name, by {@code all}, or by the target itself. */
        HARSH,
        /** Tolerated by hardly any target; on only by name. */
        BYZANTINE
    }

    /**
     * Creates a fault that applies to every kind of network.
     *
     * @param id the name on the command line
     * @param verbs the parsers of its event lines
     * @param moves the moves that cause the fault
     */
    FaultKind(String id, List<Verb> verbs, List<Move> moves) {
        this(id, verbs, moves, List.of(), EnumSet.allOf(NetworkKind.class), null, Severity.COMMON, world -> true);
    }

    /** Creates a fault with one kind of event line and one move. */
    FaultKind(String id, Verb verb, Move move) {
        this(id, List.of(verb), List.of(move));
    }

    private FaultKind(
            String id, List<Verb> verbs, List<Move> moves, List<Impairment> impairments, Set<NetworkKind> networks,
            FaultKind cause, Severity severity, Predicate<World> hasSubject) {
        this.id = id;
        this.verbs = List.copyOf(verbs);
        this.moves = List.copyOf(moves);
        this.impairments = impairments;
        this.networks = networks;
        this.cause = cause;
        this.severity = severity;
        this.hasSubject = hasSubject;
    }

    /** Returns a {@linkplain #harsh harsh} fault that consists of impairments. */
    static FaultKind of(String id, Impairment... impairments) {
        return new FaultKind(id, List.of(), List.of()).with(impairments).harsh();
    }

    /** Returns this fault, which also hits the packets of sockets in these ways. */
    FaultKind with(Impairment... more) {
        return new FaultKind(id, verbs, moves, List.of(more), networks, cause, severity, hasSubject);
    }

    /** Returns this fault, restricted to one kind of network. */
    FaultKind on(NetworkKind network) {
        return new FaultKind(id, verbs, moves, impairments, EnumSet.of(network), cause, severity, hasSubject);
    }

    /** Returns a copy that is enabled only in executions that also enable {@code other}. */
    FaultKind after(FaultKind other) {
        return new FaultKind(id, verbs, moves, impairments, networks, other, severity, hasSubject);
    }

    /** Returns this fault, switched on only on request because a correct target may fail to tolerate it. */
    FaultKind harsh() {
        return new FaultKind(id, verbs, moves, impairments, networks, cause, Severity.HARSH, hasSubject);
    }

    /** Returns this fault, switched on only by name because hardly any target tolerates it. */
    FaultKind byzantine() {
        return new FaultKind(id, verbs, moves, impairments, networks, cause, Severity.BYZANTINE, hasSubject);
    }

    /** Returns this fault, which acts only in executions that meet a condition. */
    FaultKind actingIf(Predicate<World> condition) {
        return new FaultKind(id, verbs, moves, impairments, networks, cause, severity, condition);
    }

    /** Returns false if an execution that has ended had nothing that the fault acts on, such as a disk. */
    boolean canHaveActed(World world) {
        return hasSubject.test(world);
    }

    /** Returns the name on the command line. */
    public String id() {
        return id;
    }

    /** Returns the parsers of the fault's event lines. */
    public List<Verb> verbs() {
        return verbs;
    }

    /** Returns the moves that cause the fault. */
    public List<Move> moves() {
        return moves;
    }

    /** Returns the ways in which the fault hits the packets of sockets. */
    public List<Impairment> impairments() {
        return impairments;
    }

    /** Returns the names of the moves and the impairments, by which users set their weights. */
    public List<String> weightNames() {
        return Stream.concat(moves.stream().map(Move::name), impairments.stream().map(Impairment::id)).toList();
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

    /** Returns the fault that this fault is enabled together with (see {@link #after}), or this fault itself. */
    public FaultKind drawnWith() {
        return cause == null ? this : cause;
    }

    @Override
    public String toString() {
        return id;
    }
}
