package dev.heddle.harness.inject.fault;

import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.disk.DiskError;
import dev.heddle.harness.world.disk.DiskPoint;
import dev.heddle.harness.world.host.AppVersion;
import dev.heddle.harness.world.host.Impairment;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ways in which the sweep makes a call fail. "Before" and "after" refer to the call's effect. Each way has
 * alternative injections, of which the first one that fits the call and is tolerated is used.
 */
public enum CallFault {
    LOST_BEFORE(0, failCall(Moment.REQUEST), impair(Impairment.CUT_OFF, Moment.REQUEST, 0),
            new Injection("reset", Moment.REQUEST, CallFault::isMessage, aim -> new Reset(aim.caller(), aim.peer())),
            new Injection("drop", Moment.REQUEST, CallFault::isMessage,
                    Aim::drop),
            new Injection("storage", Moment.STEP, CallFault::isWrite,
                    aim -> new StorageError(aim.caller(), DiskError.WRITE, aim.write().attempt(), false))),
    LOST_AFTER(0, failCall(Moment.REPLY), impair(Impairment.CUT_OFF, Moment.REPLY, 0),
            new Injection("cut", Moment.REPLY, CallFault::hasPeer,
                    aim -> new PartitionFault.Cut(aim.peer(), aim.caller()))),
    ERROR_BEFORE(1, impair(Impairment.ERROR_BEFORE, Moment.REQUEST, 503)),
    ERROR_AFTER(1, impair(Impairment.ERROR_AFTER, Moment.REQUEST, 503),
            new Injection("storage", Moment.STEP, CallFault::canFailPartway,
                    aim -> new StorageError(aim.caller(), DiskError.WRITE, aim.write().attempt(), true))),
    SLOW(2, slowCall("slow-service", Moment.REQUEST), slowCall("slow-service", Moment.REPLY),
            new Injection("delay", Moment.STEP, CallFault::hasPeer,
                    aim -> new Delay(aim.caller(), aim.peer(), TimeUnit.MILLISECONDS.toMicros(aim.millis)))),
    /** One slow call shows the caller's timeout. The peer then stays slow, just below it and just above it. */
    STAYS_SLOW(2, slowCall(SlowPeer.NAME, Moment.REQUEST), slowCall(SlowPeer.NAME, Moment.REPLY)),
    NEVER_ANSWERED(3, impair(Impairment.HANG, Moment.REQUEST, 1000),
            impair(Impairment.BLACK_HOLE, Moment.REQUEST, 0),
            new Injection("split", Moment.REQUEST, CallFault::hasPeer,
                    aim -> new PartitionFault.Partition(List.of(List.of(aim.caller()), List.of(aim.peer()))))),
    CRASH_BEFORE(3,
            new Injection("crash-point", Moment.STEP, CallFault::isLaterWrite,
                    aim -> aim.crashAt(aim.write().previous().orElseThrow(), false)),
            before("crash", aim -> new Crash(aim.victim()))),
    CRASH_AFTER(1, afterWrite("crash-point", false), after("crash", aim -> new Crash(aim.victim()))),
    POWER_LOSS_AFTER(2, afterWrite("power-loss-point", true),
            after("power-loss", aim -> new Crash(aim.victim(), true))),
    PEER_CRASH(1, new Injection("crash", Moment.REQUEST, CallFault::hasPeer, aim -> new Crash(aim.peer()))),
    PAUSE_BEFORE(4, before("pause", CallFault::pause)),
    PAUSE_AFTER(3, after("pause", CallFault::pause)),
    SHUTDOWN_BEFORE(4, before("shutdown", aim -> new Shutdown(aim.victim()))),
    SHUTDOWN_AFTER(3, after("shutdown", aim -> new Shutdown(aim.victim()))),
    UPGRADE_AFTER(0, after("upgrade", aim -> new Shutdown.Upgrade(aim.victim(), AppVersion.NEW)));

    private final int rank;
    private final List<Injection> injections;

    /** The moments at which a fault can be injected. */
    public enum Moment {
        /** Just before the step that makes the call. Only an earlier, identical execution can tell which that is. */
        STEP,
        /** Just before the request arrives. */
        REQUEST,
        /** Just before the reply arrives. */
        REPLY,
        /** Just before the reply arrives or, for a call without one, just after the request has arrived. */
        EFFECT;

        private boolean occursIn(Call call) {
            return switch (this) {
                // The peer decides when a long poll returns, so the caller has no step for it.
                case STEP -> call.request() != null || (!hasPeer(call) && !call.isReplyToClient());
                case REQUEST, REPLY -> leg(call) != null;
                case EFFECT -> !isWrite(call);
            };
        }

        /** Returns true if a script can wait for this moment of a call, without an earlier execution. */
        public boolean canBeAwaited(boolean isAnswered) {
            return switch (this) {
                case STEP -> false;
                case REQUEST, REPLY -> true;
                case EFFECT -> isAnswered;
            };
        }

        private Call.@Nullable Leg leg(Call call) {
            return this == REQUEST ? call.request() : call.reply();
        }

        /** Returns the request or the reply of a call in which this moment {@linkplain #occursIn occurs}. */
        private Call.Leg requireLeg(Call call) {
            return Objects.requireNonNull(leg(call));
        }
    }

    /**
     * A fault at some moment of a call.
     *
     * @param move the name by which users set the fault's weight
     * @param fits tests a completed call
     * @param action returns the fault, or null if it is not possible
     */
    public record Injection(String move, Moment moment, Predicate<Call> fits, Function<Aim, @Nullable Action> action) {

        /** Returns true if the fault hits only its call or its connection, and leaves nodes and links as they are. */
        public boolean hitsOnlyItsCall() {
            return Set.of("fail-call", "slow-service", "reset", "drop").contains(move)
                    || Stream.of(Impairment.values()).map(Impairment::id).anyMatch(move::equals);
        }
    }

    /**
     * The call that a fault is about to hit.
     *
     * @param leg the request or reply, or the step that makes the call; null for the reply to a client, or if no
     *     step is due
     * @param millis the duration of a fault that has one
     */
    public record Aim(World world, Call.Parties parties, @Nullable Pending leg, long millis) {
        private String caller() {
            return parties.caller();
        }

        /** Returns the called node's name. If there is none, returns an empty string, which no fault can hit. */
        private String peer() {
            return Objects.toString(parties.peer(), "");
        }

        private String victim() {
            return CallFault.victim(parties, world);
        }

        private Call.DiskWrite write() {
            return Objects.requireNonNull(parties.write(), "the call is not a write");
        }

        private @Nullable Action drop() {
            return leg instanceof Message message && message.canBeDropped() ? Drop.drop(message) : null;
        }

        private @Nullable Action crashAt(DiskPoint point, boolean losesPower) {
            return CrashPoint.attempt(world, Objects.requireNonNull(leg, "no step makes the write"), point, losesPower);
        }
    }

    CallFault(int rank, Injection... injections) {
        this.rank = rank;
        this.injections = List.of(injections);
    }

    /** Returns 0 for the faults that are cheapest to try and most likely to expose a bug, and more for others. */
    public int rank() {
        return rank;
    }

    /** Returns the name in reports, such as {@code crash after}. */
    public String words() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Returns true if the fault has taken effect only if its node has restarted. */
    public boolean restartsNode() {
        return Set.of(CRASH_BEFORE, CRASH_AFTER, POWER_LOSS_AFTER, PEER_CRASH, SHUTDOWN_BEFORE, SHUTDOWN_AFTER,
                UPGRADE_AFTER).contains(this);
    }

    /** Returns the node that this fault hits, if it is a node fault. The fault must be possible. */
    public Node victimOf(Aim aim) {
        return aim.world.requireNode(this == PEER_CRASH ? aim.peer() : aim.victim());
    }

    /** Returns true if the caller gets an error, and so need not detect the fault by a timeout. */
    public boolean isError() {
        return Set.of(LOST_BEFORE, LOST_AFTER, ERROR_BEFORE, ERROR_AFTER).contains(this);
    }

    /** Returns true if the fault shows nothing without further requests, which a script does not send. */
    public boolean needsFurtherRequests() {
        return this == UPGRADE_AFTER || this == STAYS_SLOW;
    }

    /** Returns true if the call is delayed, and then goes through. */
    public boolean isSlow() {
        return this == SLOW || this == STAYS_SLOW;
    }

    /** Returns the names of all moves that the sweep can use. */
    public static Stream<String> moves() {
        return Stream.of(values()).flatMap(fault -> fault.injections.stream()).map(Injection::move);
    }

    /** Returns the injection for a completed call, or empty if the call cannot fail this way. */
    public Optional<Injection> injection(Call call, World world, Predicate<String> enabledMoves) {
        return injections(call, world).filter(one -> enabledMoves.test(one.move)).findFirst();
    }

    /** Returns the injection with the given move that needs no earlier execution to find its moment. */
    public Optional<Injection> injectionNamed(String move) {
        return injections.stream().filter(one -> one.move.equals(move) && one.moment != Moment.STEP).findFirst();
    }

    /** Returns all injections that fit a completed call, the preferred one first. */
    public Stream<Injection> injections(Call call, World world) {
        Node victim = world.requireNode(victim(call.parties(), world));
        boolean applies = switch (this) {
            case POWER_LOSS_AFTER -> victim.disk().hasFiles()
                    && (isWrite(call) || call.isReplyToClient() || isFromClient(call.parties(), world));
            case PEER_CRASH -> isBetweenProcesses(call, world);
            case SHUTDOWN_BEFORE, SHUTDOWN_AFTER -> victim.host().isProcess();
            case UPGRADE_AFTER -> victim.deployed() != AppVersion.ONLY;
            default -> true;
        };
        return injections.stream().filter(one -> applies && one.moment.occursIn(call) && one.fits.test(call));
    }

    /** Returns the node that a node fault hits: the caller, or the called node if the caller is a client. */
    private static String victim(Call.Parties parties, World world) {
        if (isFromClient(parties, world)) {
            return Objects.requireNonNull(parties.peer(), "a client's call is reported only if it goes to a node");
        }
        return parties.caller();
    }

    private static boolean isFromClient(Call.Parties parties, World world) {
        return world.requireNode(parties.caller()).isClient();
    }

    private static Injection failCall(Moment moment) {
        return new Injection("fail-call", moment, call -> moment.requireLeg(call).step().isServiceExchange(),
                aim -> new ServiceFault(aim.caller(), 1));
    }

    private static Injection slowCall(String move, Moment moment) {
        return new Injection(move, moment, call -> moment.requireLeg(call).step().isServiceExchange(),
                aim -> new TimedNodeFault(Faults.SLOW_CALL, aim.caller(), aim.millis));
    }

    private static Injection impair(Impairment impairment, Moment moment, long amount) {
        return new Injection(impairment.id(), moment,
                call -> moment.requireLeg(call).impairments().contains(impairment),
                aim -> moment == Moment.REQUEST
                        ? new NetworkFault(impairment, aim.caller(), aim.peer(), amount, 1)
                        : new NetworkFault(impairment, aim.peer(), aim.caller(), amount, 1));
    }

    private static Injection before(String move, Function<Aim, @Nullable Action> action) {
        return new Injection(move, Moment.STEP, call -> !isLaterWrite(call), action);
    }

    private static Injection after(String move, Function<Aim, @Nullable Action> action) {
        return new Injection(move, Moment.EFFECT, call -> true, action);
    }

    private static Injection afterWrite(String move, boolean losesPower) {
        return new Injection(move, Moment.STEP, CallFault::isWrite,
                aim -> aim.crashAt(aim.write().point().orElseThrow(), losesPower));
    }

    private static Action pause(Aim aim) {
        return new TimedNodeFault(Faults.PAUSED, aim.victim(), aim.millis);
    }

    private static boolean hasPeer(Call call) {
        return call.parties().peer() != null;
    }

    /** Returns true if one of the application's processes has called another, and waited for its reply. */
    private static boolean isBetweenProcesses(Call call, World world) {
        if (!hasPeer(call) || call.reply() == null || call.parties().caller().equals(call.parties().peer())) {
            return false;
        }
        return Stream.of(call.parties().caller(), call.parties().peer()).map(world::node)
                .noneMatch(node -> node.isServer() || node.isClient());
    }

    private static boolean isMessage(Call call) {
        return Moment.REQUEST.requireLeg(call).step() instanceof Message message && !(message instanceof Packet);
    }

    private static boolean isWrite(Call call) {
        return call.parties().write() != null;
    }

    private static boolean canFailPartway(Call call) {
        Call.DiskWrite write = call.parties().write();
        return write != null && write.canFailPartway();
    }

    private static boolean isLaterWrite(Call call) {
        Call.DiskWrite write = call.parties().write();
        return write != null && write.previous().isPresent();
    }
}
