package dev.heddle.extensions.trials.play;

import dev.heddle.extensions.trials.fault.CallInjection;
import dev.heddle.extensions.trials.outcome.StartingState;
import dev.heddle.extensions.trials.play.ScriptClient.Attempt;
import dev.heddle.extensions.trials.play.Transcript.Progress;
import dev.heddle.extensions.trials.script.HoldPoint;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Perturbation.FailedCall;
import dev.heddle.extensions.trials.script.Perturbation.InOrder;
import dev.heddle.extensions.trials.script.Perturbation.Overlap;
import dev.heddle.extensions.trials.script.Perturbation.Repetition;
import dev.heddle.extensions.trials.script.Perturbation.Restart;
import dev.heddle.extensions.trials.script.Perturbation.Slot;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.run.routine.Routine;
import dev.heddle.harness.run.routine.RoutineClock;
import dev.heddle.harness.run.routine.Startup;
import dev.heddle.harness.run.routine.TrialDurations;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.delivery.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The routines that play scripts in one execution: the startup, a setup, and a perturbation with its outcome. */
public final class ScriptPlayer {
    /** The longest time after a request at which its call may still come, in addition to the script's pace. */
    private static final Duration MAX_CALL_DELAY = Duration.ofSeconds(5);

    /** The time between a crash of all nodes and their restart. Nothing is left that has to notice the crash. */
    private static final Duration DOWNTIME = Duration.ofSeconds(5);

    /** The time by which a hold is prolonged. It shows in milliseconds, and is too short for most timeouts. */
    private static final Duration PROLONGATION = Duration.ofMillis(20);

    /** The time for retries after a fault. A busy system gets only the shorter time, as its seconds are expensive. */
    private static final Duration RETRY_TIME = Duration.ofSeconds(65);
    private static final Duration SHORT_RETRY_TIME = Duration.ofSeconds(10);
    private static final long RETRY_DELIVERIES = 2_000;

    /** The deliveries after which the wait for a difference to heal is not doubled again. */
    private static final long HEALING_DELIVERIES = 20_000;

    private final World world;
    private final RoutineClock clock;
    private final ScriptClient client;

    ScriptPlayer(World world, Workload workload) {
        this.world = world;
        clock = new RoutineClock(world);
        client = new ScriptClient(world, workload, clock);
    }

    public ScriptClient client() {
        return client;
    }

    /** Returns a routine that was built from this player's, with each step shown to the requests under way. */
    Routine followed(Routine routine) {
        return () -> {
            Action action = routine.next();
            client.beforeStep(action);
            return action;
        };
    }

    /** Returns a routine that starts the system, and then runs another one unless the start fails. */
    public Routine afterStartup(Script.Waits waits, Supplier<Routine> requests) {
        Routine calm = clock.pause(TrialDurations.AFTER_STARTUP.plusSeconds(waits.start()));
        return Startup.followedBy(world, clock, () -> Routine.of(calm, Routine.later(requests)));
    }

    /** Returns true if the system has been too busy for time to pass, so that no further script can run. */
    public boolean hasGivenUp() {
        return clock.hasGivenUp();
    }

    public Routine pause(Duration time) {
        return clock.pause(time);
    }

    /** Returns a routine that begins the recovery phase, in which the scenario's own properties are decided. */
    public Routine beginRecovery(int millis) {
        return clock.beginRecovery(millis);
    }

    /** Returns a routine that plays a whole script in a system that has just started. */
    public Routine play(Script script, Consumer<Transcript> result) {
        List<Exchange> setup = new ArrayList<>();
        StartingState initial = client.startingState();
        // A restart can lose the effect of any earlier request.
        Supplier<StartingState> start =
                script.perturbation() instanceof Restart ? () -> initial : client::startingState;
        return Routine.of(setUp(script.setup(), script.waits(), setup::add), perturb(script, setup, start, result));
    }

    public Routine setUp(List<ListedSend> sends, Script.Waits waits, Consumer<Exchange> results) {
        return Routine.forEach(sends, send -> client.send(send, Duration.ofSeconds(waits.pace()), results));
    }

    /**
     * Returns a routine that plays the rest of a script, whose setup has led to the current state.
     *
     * @param start is asked just before the perturbation for the state that outcomes are compared with
     */
    public Routine perturb(
            Script script, List<Exchange> setup, Supplier<StartingState> start, Consumer<Transcript> result) {
        Routine performed = Routine.later(() -> {
            client.leaveOutReads(script.traits().unread());
            PerturbationRun run = new PerturbationRun(script, start.get());
            return Routine.of(run.of(script.perturbation()), run.finalRequests(script.traits()),
                    Routine.run(() -> result.accept(run.transcript(setup))));
        });
        return Routine.of(clock.pause(Duration.ofSeconds(script.waits().variation().shiftSeconds())),
                client.renewLogins(), performed);
    }

    /** One run of a perturbation. */
    private final class PerturbationRun {
        private final Script.Waits waits;
        private final boolean stateless;
        private final Duration pace;
        private final StartingState start;
        private final List<Exchange> compared = new ArrayList<>();
        private final List<Transcript.Sample> samples = new ArrayList<>();
        private Supplier<Progress> progress = () -> Progress.COMPLETE;

        PerturbationRun(Script script, StartingState start) {
            waits = script.waits();
            stateless = script.stateless();
            this.start = start;
            pace = Duration.ofSeconds(waits.pace());
        }

        Transcript transcript(List<Exchange> setup) {
            return new Transcript(List.copyOf(setup), List.copyOf(compared), List.copyOf(samples),
                    clock.hasGivenUp() ? Progress.CUT_SHORT : progress.get());
        }

        Routine of(Perturbation perturbation) {
            if (perturbation instanceof InOrder order) {
                return inOrder(order);
            } else if (perturbation instanceof Overlap overlap) {
                return overlap(overlap, Duration.ZERO);
            } else if (perturbation instanceof Perturbation.ProlongedOverlap prolonged) {
                return overlap(prolonged.overlap(), PROLONGATION);
            } else if (perturbation instanceof FailedCall failed) {
                return withFault(failed);
            } else if (perturbation instanceof Perturbation.ResentAfter resent) {
                List<Slot> second = resent.slots().subList(1, 2);
                Attempt attempt = attempts(second).get(0);
                return Routine.of(withFault(resent.failed()), attempt.complete(), conclude(second, List.of(attempt)));
            } else if (perturbation instanceof Repetition repetition) {
                Attempt attempt = client.repetition(repetition.send(), ScriptClient.OF_PAIR.get(0));
                return Routine.of(attempt.send(), attempt.awaitReply(),
                        conclude(List.of(Slot.of(repetition.send())), List.of(attempt)));
            }
            return restart((Restart) perturbation);
        }

        /** Returns a routine that sends the probes and any reads after a restart, and adds them to the last sample. */
        Routine finalRequests(Script.ServiceTraits traits) {
            List<Exchange> probes = new ArrayList<>();
            return Routine.of(Routine.forEach(traits.probes(), send -> client.probe(send, pace, probes::add)),
                    traits.restartsAtEnd() ? readAfterRestart(probes::addAll) : Routine.NOTHING, Routine.run(() -> {
                        Transcript.Sample last = samples.removeLast();
                        samples.add(new Transcript.Sample(last.seconds(), last.outcome(), last.reads(), probes));
                    }));
        }

        private Routine readAfterRestart(Consumer<List<Exchange>> reads) {
            return Routine.of(Routine.later(() -> stopAndStart(Restart.Stop.KILL)), Startup.awaitService(world, clock),
                    clock.pause(TrialDurations.AFTER_STARTUP.plusSeconds(waits.start())), client.logInAgain(),
                    client.observe(start, 0, sample -> reads.accept(sample.reads())));
        }

        private List<Attempt> attempts(List<Slot> slots) {
            return IntStream.range(0, slots.size())
                    .mapToObj(i -> client.attempt(slots.get(i), ScriptClient.OF_PAIR.get(i))).toList();
        }

        private Routine inOrder(InOrder order) {
            Routine renumbering = switch (order.numbering()) {
                case UNCHANGED -> Routine.NOTHING;
                case SEQUENCES_ADVANCED -> Routine.run(client::advanceSequences);
                case COUNTERS_ADVANCED -> Routine.later(() -> sendAndUndo(order));
            };
            List<Attempt> attempts = attempts(order.slots());
            return Routine.of(renumbering, sendInTurn(order, attempts), conclude(order.slots(), attempts));
        }

        private Routine sendInTurn(InOrder order, List<Attempt> attempts) {
            return Routine.forEach(attempts, attempt -> Routine.of(
                    attempt == attempts.get(0) ? Routine.NOTHING : awaitTurn(order),
                    attempt.send(), Routine.run(() -> watchLines(attempt, never -> false)), attempt.awaitReply()));
        }

        /** Returns a routine that sends requests, and then restores the rows. Only what is in memory remains. */
        private Routine sendAndUndo(InOrder order) {
            BooleanSupplier restore = client.checkpoint().orElse(() -> false);
            List<Attempt> attempts = attempts(order.slots());
            return Routine.of(sendInTurn(order, attempts), clock.pause(pace), Routine.run(() -> {
                attempts.forEach(Attempt::finish);
                boolean isRestored = restore.getAsBoolean();
                progress = () -> isRestored ? Progress.COMPLETE : Progress.MISSED;
            }));
        }

        private Routine awaitTurn(InOrder order) {
            BooleanSupplier onlyTimersAreLeft = () -> world.ready().isEmpty() && world.network().messageCount() == 0;
            return order.gap().map(gap -> Routine.of(clock.pause(gap), clock.await(onlyTimersAreLeft, pace)))
                    .orElseGet(() -> clock.pause(pace));
        }

        /** Lets a request record its synchronizing lines, and returns the hold that waits for one of its points. */
        private Optional<RequestHold> watchLines(Attempt attempt, Predicate<HoldPoint> isPoint) {
            Optional<RequestHold> hold = attempt.sent().map(sent -> new RequestHold(world, clock, sent, isPoint));
            hold.ifPresent(world.preemptions()::search);
            return hold;
        }

        private Routine overlap(Overlap overlap, Duration extraHold) {
            List<Attempt> attempts = attempts(overlap.slots());
            Attempt first = attempts.get(0);
            Attempt second = attempts.get(1);
            Routine meeting = Routine.later(() -> overlap.hold().flatMap(point -> watchLines(first, point::matches))
                    .map(hold -> whileHeld(hold, second, extraHold)).orElseGet(second::send));
            return Routine.of(first.send(), meeting, first.awaitReply(), second.awaitReply(),
                    conclude(overlap.slots(), attempts));
        }

        private Routine whileHeld(RequestHold hold, Attempt other, Duration extraHold) {
            progress = () -> hold.wasReached() ? Progress.COMPLETE : Progress.MISSED;
            return Routine.of(hold.approach(), other.send(),
                    Routine.later(
                            () -> other.sent().map(sent -> hold.during(sent, extraHold)).orElse(Routine.NOTHING)));
        }

        private Routine withFault(FailedCall failed) {
            List<Slot> slots = List.of(Slot.of(failed.send()));
            Attempt attempt = attempts(slots).get(0);
            boolean isAnswered = true;
            CallInjection fault = new CallInjection(
                    world, failed.fault(), failed.fault().injectionNamed(failed.move()).orElseThrow(), isAnswered);
            progress = () -> progressOf(fault);
            Routine injection = Routine.later(
                    () -> attempt.sent().map(sent -> inject(fault, failed.call(), sent)).orElse(Routine.NOTHING));
            return Routine.of(attempt.send(), injection, Routine.later(() -> repair(fault, failed.fault())),
                    attempt.awaitReply(), Startup.awaitService(world, clock), awaitRetries(),
                    conclude(slots, List.of(attempt)));
        }

        /** Returns a routine that runs a request until a call comes, and then injects its fault. */
        private Routine inject(CallInjection fault, CallId wanted, SentRequest request) {
            Supplier<Optional<Call>> dueCall = () -> request.calls().stream().filter(fault::isDue)
                    .filter(call -> wanted.matches(call.id())).findFirst();
            return Routine.of(clock.await(() -> dueCall.get().isPresent() || request.hasReply(), TrialDurations.OUTAGE),
                    clock.await(() -> dueCall.get().isPresent(), pace.plus(MAX_CALL_DELAY)),
                    clock.performIfPresent(() -> dueCall.get().flatMap(call -> fault.inject(call, outageFromNow()))));
        }

        private CallInjection.Period outageFromNow() {
            return new CallInjection.Period(clock.nowNanos(), TrialDurations.OUTAGE);
        }

        /** Returns a routine that waits until a fault has lasted long enough, and ends it. */
        private Routine repair(CallInjection fault, CallFault kind) {
            boolean isOver = kind.isError() && fault.repair().isEmpty();
            if (!fault.isInjected() || isOver) {
                return Routine.NOTHING;
            }
            return Routine.of(clock.pauseUntil(fault.injectedNanos() + TrialDurations.OUTAGE.toNanos()),
                    clock.performIfPresent(fault::repair));
        }

        private static Progress progressOf(CallInjection fault) {
            if (!fault.isInjected()) {
                return Progress.MISSED;
            }
            return fault.hadEffect() ? Progress.COMPLETE : Progress.NO_EFFECT;
        }

        private Routine awaitRetries() {
            return Routine.later(() -> {
                long lastDelivery = world.deliveries() + RETRY_DELIVERIES;
                return Routine.of(clock.pause(SHORT_RETRY_TIME),
                        clock.await(() -> world.deliveries() > lastDelivery, RETRY_TIME.minus(SHORT_RETRY_TIME)));
            });
        }

        /** Returns a routine that lets the requests settle, and observes the outcome while it may heal. */
        private Routine conclude(List<Slot> slots, List<Attempt> attempts) {
            // The replies are captured in the same order in every run, or the reads would ask for different ids.
            Comparator<Slot> order =
                    Comparator.comparing((Slot slot) -> slot.send().command()).thenComparingInt(Slot::copy);
            return Routine.later(() -> {
                long repliedNanos = clock.nowNanos();
                return Routine.of(clock.pause(pace), Routine.run(() -> {
                    slots.stream().sorted(order).forEach(slot -> attempts.get(slots.indexOf(slot)).capture());
                    attempts.forEach(attempt -> compared.add(attempt.finish()));
                }), client.observe(start, waits.pace(), samples::add), observeHealing(repliedNanos));
            });
        }

        private Routine observeHealing(long repliedNanos) {
            long lastDelivery = world.deliveries() + HEALING_DELIVERIES;
            return Routine.whileAny(() -> {
                long observed = samples.getLast().seconds();
                if (observed >= waits.healing() || world.deliveries() > lastDelivery) {
                    return Optional.empty();
                }
                long seconds = Math.min(2 * observed, waits.healing());
                return Optional.of(Routine.of(clock.pauseUntil(repliedNanos + TimeUnit.SECONDS.toNanos(seconds)),
                        Routine.later(() -> observeAgain(seconds))));
            });
        }

        /** The reads of a stateless service are not worth repeating unless its data has changed. */
        private Routine observeAgain(long seconds) {
            Transcript.Sample last = samples.getLast();
            Transcript.Sample unchanged = new Transcript.Sample(seconds, last.outcome(), last.reads(), List.of());
            return stateless && !last.hasBrokenRead() && !client.hasDataChanged()
                    ? Routine.run(() -> samples.add(unchanged))
                    : client.observe(start, seconds, samples::add);
        }

        private Routine restart(Restart restart) {
            Routine outage = Routine.later(() -> {
                long deadlineNanos = clock.nowNanos() + DOWNTIME.plusSeconds(waits.healing()).toNanos();
                return Routine.of(stopAndStart(restart.stop()), clock.pauseUntil(deadlineNanos));
            });
            Optional<Attempt> write = restart.send().map(send -> attempts(List.of(Slot.of(send))).get(0));
            // The record of the write includes the calls that it makes after its reply.
            return Routine.of(write.map(this::sendBeforeRestart).orElse(Routine.NOTHING), outage,
                    Routine.run(() -> write.map(Attempt::finish).ifPresent(compared::add)),
                    client.logInAgain(), client.observe(start, waits.healing(), samples::add),
                    setUp(restart.later(), waits, compared::add), client.observe(start, waits.healing(), samples::add));
        }

        private Routine sendBeforeRestart(Attempt attempt) {
            return Routine.of(attempt.complete(), Routine.run(() -> {
                attempt.capture();
                client.remember(attempt.listedSend());
            }));
        }

        private Routine stopAndStart(Restart.Stop stop) {
            if (stop == Restart.Stop.NONE) {
                return Routine.NOTHING;
            }
            world.history().choseFault(Crash.KIND.id());
            List<Node> application = world.nodes().stream().filter(node -> node.up() && !node.isServer()).toList();
            application.forEach(Node::loseAllUnsynced);
            return Routine.of(
                    Routine.forEach(application,
                            node -> clock.perform(() -> new Crash(node.name(), stop == Restart.Stop.POWER_LOSS))),
                    stop == Restart.Stop.KILL_AND_SKIP ? Routine.run(client::advanceSequences) : Routine.NOTHING,
                    clock.pause(DOWNTIME),
                    Routine.forEach(application,
                            node -> node.up() ? Routine.NOTHING : clock.perform(() -> new Recover(node.name()))));
        }
    }
}
