package dev.heddle.harness.run.script;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.inject.script.Perturbation;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.delivery.Node;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The life of a script's fault: it waits for its call, is injected, and is repaired. */
final class FaultAtCall {
    /** The duration of a fault that has one, and the time for which a crashed node stays down. */
    private static final Duration OUTAGE = Duration.ofSeconds(30);

    /** The longest time after a request at which its call may still come, in addition to the script's pace. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(5);

    private final World world;
    private final ScriptClock clock;
    private final Perturbation.FailedCall plan;
    private final CallFault.Injection injection;
    private Optional<Injected> injected = Optional.empty();

    private record Injected(Action fault, Node victim, int incarnation, long nanos) {}

    FaultAtCall(World world, ScriptClock clock, Perturbation.FailedCall plan) {
        this.world = world;
        this.clock = clock;
        this.plan = plan;
        injection = plan.fault().injectionNamed(plan.move()).orElseThrow();
    }

    /** Returns a routine that runs a request until its call comes, and then injects the fault. */
    Routine inject(SentRequest request, Duration pace) {
        BooleanSupplier isDue = () -> dueCall(request).isPresent();
        return Routine.of(clock.await(() -> isDue.getAsBoolean() || request.hasReply(), OUTAGE),
                clock.await(isDue, pace.plus(MAX_DELAY)),
                Routine.once(() -> dueCall(request).flatMap(this::faultAt).map(clock::at).orElse(null)));
    }

    private Optional<Call> dueCall(SentRequest request) {
        return request.calls().stream().filter(call -> legOf(call) != null)
                .filter(call -> world.time().arrivesNext(legOf(call).step()))
                .filter(call -> plan.call().matches(call.id())).findFirst();
    }

    private Call.Leg legOf(Call call) {
        return injection.moment() == CallFault.Moment.REQUEST ? call.request() : call.reply();
    }

    private Optional<Action> faultAt(Call call) {
        CallFault.Aim aim = new CallFault.Aim(world, call.parties(), legOf(call).step(), OUTAGE.toMillis());
        Action fault = injection.action().apply(aim);
        if (fault == null || fault instanceof ExternalAction external && !external.possible(world)) {
            return Optional.empty();
        }
        world.history().choseFault(injection.move());
        Node victim = plan.fault().victimOf(aim);
        injected = Optional.of(new Injected(fault, victim, victim.incarnation(), clock.nowNanos()));
        return Optional.of(fault);
    }

    /** Returns a routine that waits until the fault has lasted long enough, and ends it. */
    Routine repair() {
        return Routine.later(() -> injected.filter(fault -> !plan.fault().isError() || repairOf(fault).isPresent())
                .map(fault -> Routine.of(clock.pauseUntil(fault.nanos + OUTAGE.toNanos()),
                        Routine.once(() -> repairOf(fault).map(clock::at).orElse(null))))
                .orElse(Routine.NOTHING));
    }

    private Optional<ExternalAction> repairOf(Injected fault) {
        if (plan.fault().restartsNode()) {
            return fault.victim.up() ? Optional.empty() : Optional.of(new Recover(fault.victim.name()));
        }
        return fault.fault instanceof ExternalAction external ? Optional.ofNullable(external.repair())
                : Optional.empty();
    }

    Transcript.Progress progress() {
        if (injected.isEmpty()) {
            return Transcript.Progress.MISSED;
        }
        return hasActed(injected.get()) ? Transcript.Progress.COMPLETE : Transcript.Progress.NO_EFFECT;
    }

    private boolean hasActed(Injected fault) {
        if (plan.fault().restartsNode()) {
            return fault.victim.incarnation() > fault.incarnation;
        }
        return fault.victim.failingCall() == 0 && !world.network().impairments().hasUnused();
    }
}
