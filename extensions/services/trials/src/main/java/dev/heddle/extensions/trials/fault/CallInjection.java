package dev.heddle.extensions.trials.fault;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.SimulatedTime;
import dev.heddle.harness.world.disk.DiskError;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One fault at one call, in one execution. It tells when the call has reached the fault's moment, builds the fault and
 * its repair, and checks that the fault has hit. Its user chooses the call and the times.
 */
public final class CallInjection {
    private final World world;
    private final CallFault fault;
    private final CallFault.Injection injection;
    private final boolean isAnswered;

    private Optional<Call> aimedAt = Optional.empty();
    private Optional<Injected> injected = Optional.empty();

    /** @param incarnation that of the victim when the fault was injected */
    private record Injected(Action action, Call.Parties parties, Node victim, int incarnation, Period period) {}

    /**
     * The time of a fault.
     *
     * @param startNanos the simulated time of its injection
     * @param length its duration, if it has one
     */
    public record Period(long startNanos, Duration length) {
        long endNanos() {
            return startNanos + length.toNanos();
        }
    }

    /** @param isAnswered true if the call is known to get a reply */
    public CallInjection(World world, CallFault fault, CallFault.Injection injection, boolean isAnswered) {
        this.world = world;
        this.fault = fault;
        this.injection = injection;
        this.isAnswered = isAnswered;
    }

    /** Returns true if the fault must be injected before the next step to hit the given call. */
    public boolean isDue(Call call) {
        if (call.isReplyToClient()) {
            return true;
        }
        Call.Leg leg = legOf(call);
        if (leg == null) {
            return false;
        }
        if (injection.moment() == CallFault.Moment.EFFECT && !isAnswered) {
            // There is no reply to precede, so the fault follows the request's arrival.
            return !world.isPending(leg.step());
        }
        return world.time().arrivesNext(leg.step());
    }

    private Call.@Nullable Leg legOf(Call call) {
        return injection.moment() == CallFault.Moment.REQUEST || !isAnswered ? call.request() : call.reply();
    }

    /** Returns the fault for a call that {@linkplain #isDue is due}, or empty if it is not possible now. */
    public Optional<Action> inject(Call call, Period period) {
        aimedAt = Optional.of(call);
        Pending leg = call.isReplyToClient() ? null : Objects.requireNonNull(legOf(call), "the call is not due").step();
        return inject(call.parties(), leg, period);
    }

    /** Returns the fault for a call that the next step will make, or empty if it is not possible now. */
    public Optional<Action> injectBeforeStep(Call.Parties parties, Period period) {
        return inject(parties, world.time().next(), period);
    }

    /** Names the call of a fault that precedes its step. Only the first call counts. */
    public void aimAt(Call call) {
        if (aimedAt.isEmpty()) {
            aimedAt = Optional.of(call);
        }
    }

    private Optional<Action> inject(Call.Parties parties, @Nullable Pending leg, Period period) {
        assert injected.isEmpty() : "a fault is injected twice";
        CallFault.Aim aim = new CallFault.Aim(world, parties, leg, period.length.toMillis());
        Action action = injection.action().apply(aim);
        if (action == null) {
            return Optional.empty();
        }
        if (action instanceof ExternalAction external && !external.possible(world)) {
            return Optional.empty();
        }
        world.history().choseFault(injection.move());
        Node victim = fault.victimOf(aim);
        injected = Optional.of(new Injected(action, parties, victim, victim.incarnation(), period));
        return Optional.of(action);
    }

    public boolean isInjected() {
        return injected.isPresent();
    }

    /** Returns the simulated time of the injection, which must have happened. */
    public long injectedNanos() {
        return injected.orElseThrow().period.startNanos;
    }

    /** Returns the name of the node that has made the call. The fault must have been injected. */
    public String caller() {
        return injected.orElseThrow().parties.caller();
    }

    /** Returns the faults that follow an injected {@link CallFault#STAYS_SLOW}, each with the given length. */
    public SlowPeerStages slownessInStages(Duration stage) {
        assert fault == CallFault.STAYS_SLOW : "only a peer that stays slow has stages";
        return new SlowPeerStages(world, aimedAt.orElseThrow(), injected.orElseThrow().period.endNanos(), stage);
    }

    /** Returns the action that ends the fault, or empty if none is needed. */
    public Optional<ExternalAction> repair() {
        if (injected.isEmpty()) {
            return Optional.empty();
        }
        if (fault.restartsNode()) {
            return isVictimDown() ? Optional.of(new Recover(injected.get().victim.name())) : Optional.empty();
        }
        return injected.get().action instanceof ExternalAction external ? Optional.ofNullable(external.repair())
                : Optional.empty();
    }

    public boolean isVictimDown() {
        return injected.filter(done -> !done.victim.up()).isPresent();
    }

    public boolean hasVictimRestarted() {
        return injected.filter(done -> done.victim.incarnation() > done.incarnation).isPresent();
    }

    /** Returns true if the injected fault has hit its call. Call this before a recovery phase clears the faults. */
    public boolean hadEffect() {
        Injected done = injected.orElseThrow();
        if (fault.restartsNode()) {
            boolean followsCall = fault == CallFault.CRASH_AFTER || fault == CallFault.POWER_LOSS_AFTER;
            boolean missedWrite = followsCall && done.parties.write() != null && aimedAt.isEmpty();
            return (isVictimDown() || hasVictimRestarted()) && !missedWrite;
        }
        if (fault.isSlow()) {
            return aimedAt.filter(call -> wasDelayed(call.request(), done) || wasDelayed(call.reply(), done))
                    .isPresent();
        }
        return done.victim.failingCall() == 0 && !done.victim.disk().isDue(DiskError.WRITE)
                && !world.network().impairments().hasUnused();
    }

    private static boolean wasDelayed(Call.@Nullable Leg leg, Injected done) {
        long halfwayNanos = done.period.startNanos + done.period.length.toNanos() / 2;
        return leg != null && SimulatedTime.dueNanos(leg.step()) > halfwayNanos;
    }

    /** Returns the injected fault as in a schedule, or only its name if that would require formatting a message. */
    public String line() {
        Injected done = injected.orElseThrow();
        return done.action instanceof ExternalAction external ? external.line()
                : injection.move() + " " + done.victim.name();
    }
}
