package dev.heddle.extensions.load.plan;

import dev.heddle.extensions.trials.fault.CallInjection;
import dev.heddle.extensions.trials.fault.SlowPeerStages;
import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.inject.fault.SlowPeer;
import dev.heddle.harness.run.routine.Routine;
import dev.heddle.harness.run.routine.RoutineClock;
import dev.heddle.harness.run.routine.TrialDurations;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.Call;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The faults of a trial under load. The recovery phase that follows repairs whatever they leave broken. */
sealed interface Disturbance {
    /** Returns a phrase such as {@code db stays slow}. */
    String words();

    /** Returns the routine that injects the faults, and lets them last. */
    Routine play(World world, RoutineClock clock);

    /**
     * A fault, and the time until the next.
     *
     * @param move the name by which users set the fault's weight
     */
    record TimedFault(String move, ExternalAction fault, Duration pause) {
        Routine play(RoutineClock clock) {
            return clock.inject(move, fault, pause);
        }
    }

    /** Faults that are fixed in advance. */
    record Sequence(String words, List<TimedFault> faults) implements Disturbance {
        @Override
        public Routine play(World world, RoutineClock clock) {
            return Routine.forEach(faults, fault -> fault.play(clock));
        }
    }

    /** A time in which nothing goes wrong. */
    record NoFault(Duration length) implements Disturbance {
        @Override
        public String words() {
            return "without faults";
        }

        @Override
        public Routine play(World world, RoutineClock clock) {
            return clock.pause(length);
        }
    }

    /** A peer that is slow just below its caller's timeout, and then just above it. */
    record StaysSlow(String peer) implements Disturbance {
        /** The longest wait for a call. It lets a cache expire that is refreshed every two minutes. */
        private static final Duration MAX_WAIT = Duration.ofSeconds(130);

        @Override
        public String words() {
            return peer + " stays slow";
        }

        @Override
        public Routine play(World world, RoutineClock clock) {
            List<Call> calls = new ArrayList<>();
            world.port().calls().listen(call -> {
                // The adapter reports a call's first leg just after the call, so the latest is always kept.
                calls.removeIf(earlier -> !isUnderWay(earlier, world));
                calls.add(call);
            }, false);
            Supplier<Optional<Call>> dueCall = () -> calls.stream().filter(call -> isUnderWay(call, world))
                    .filter(call -> injectionAt(call, world).isDue(call)).findFirst();
            return Routine.of(clock.await(() -> dueCall.get().isPresent(), MAX_WAIT), Routine.later(() -> dueCall.get()
                    .flatMap(call -> probe(call, world, clock)).orElseGet(() -> withoutProbe(world, clock))));
        }

        /** Returns true for a call to the peer whose first leg has not arrived. */
        private boolean isUnderWay(Call call, World world) {
            Call.Leg first = call.request() != null ? call.request() : call.reply();
            return call.service().filter(peer::equals).isPresent() && first != null && world.isPending(first.step());
        }

        private static CallInjection injectionAt(Call call, World world) {
            CallFault.Injection injection = CallFault.STAYS_SLOW.injections(call, world).findFirst().orElseThrow();
            boolean hasOnlyReply = call.request() == null;
            return new CallInjection(world, CallFault.STAYS_SLOW, injection, hasOnlyReply);
        }

        /** Returns a routine that delays a call to learn its timeout, and then runs the stages. */
        private static Optional<Routine> probe(Call call, World world, RoutineClock clock) {
            CallInjection injection = injectionAt(call, world);
            return injection.inject(call, new CallInjection.Period(clock.nowNanos(), TrialDurations.OUTAGE))
                    .map(fault -> {
                        SlowPeerStages stages = injection.slownessInStages(TrialDurations.OUTAGE);
                        world.port().calls().listen(stages::see, false);
                        return Routine.of(clock.perform(() -> fault), awaitTimeout(stages, clock),
                                Routine.run(world.port().calls()::stopListening), runStages(stages, clock));
                    });
        }

        private static Routine awaitTimeout(SlowPeerStages stages, RoutineClock clock) {
            return clock.await(() -> {
                stages.update();
                return !stages.isProbing();
            }, TrialDurations.OUTAGE);
        }

        private static Routine runStages(SlowPeerStages stages, RoutineClock clock) {
            return Routine.whileAny(() -> {
                if (!stages.hasNext() || clock.hasGivenUp()) {
                    return Optional.empty();
                }
                return Optional.of(Routine.of(clock.perform(stages::next), clock.pause(TrialDurations.OUTAGE)));
            });
        }

        /** Makes a peer slow that is rarely called, if ever. No timeout is known, so the delay is long. */
        private Routine withoutProbe(World world, RoutineClock clock) {
            world.port().calls().stopListening();
            SlowPeer fault = new SlowPeer(peer, TrialDurations.OUTAGE, TrialDurations.OUTAGE);
            return clock.inject(SlowPeer.NAME, fault, TrialDurations.OUTAGE);
        }
    }
}
