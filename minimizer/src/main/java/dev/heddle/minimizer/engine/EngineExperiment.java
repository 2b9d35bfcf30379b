package dev.heddle.minimizer.engine;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.check.Checker;
import dev.heddle.harness.run.replay.ReplayCost;
import dev.heddle.harness.run.replay.Retiming;
import dev.heddle.harness.run.replay.ScheduleReplay;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.search.plan.SearchExtension;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.search.watchdog.Heartbeat;
import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Experiment;
import dev.heddle.minimizer.Matching;
import dev.heddle.minimizer.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An experiment that replays candidates on a target. It opens one system per cluster size, and reuses it. */
public final class EngineExperiment implements Experiment {
    /** The most faults that are moved to their calls. That costs one execution per fault, plus one. */
    private static final int MAX_MOVED_FAULTS = 2;
    /** The most candidates in one minimization whose faults are moved. */
    private static final int MAX_RETIMINGS = 16;

    private final IntFunction<Target> targets;
    private final Set<String> invariants;
    private final RunOptions options;
    /** The coordinator for each number of nodes that has been tried; empty if the target does not support it. */
    private final Map<Integer, Optional<Coordinator>> coordinators = new HashMap<>();
    /** The checker of each coordinator, which keeps the references that have run. */
    private final Map<Coordinator, Checker> checkers = new HashMap<>();
    private final Causes causes = new Causes();
    private final RecoveryPhases recoveryPhases = new RecoveryPhases();
    private final Heartbeat heartbeat = new Heartbeat();
    private final Watchdog watchdog = new Watchdog(Thread.currentThread(), heartbeat);
    private final FreshExecutions freshExecutions;
    private @Nullable GuidedReplay replay;
    private long passingSteps;
    private Optional<HookError> hookError = Optional.empty();
    private int retimings;
    private List<SearchExtension> extensions = List.of();
    private Predicate<Command> plausible = command -> true;

    /**
     * @param targets returns the target with the given number of nodes, or throws an {@link IllegalArgumentException}
     *     if there is none
     * @param invariants the ids of the invariants to check
     */
    public EngineExperiment(IntFunction<Target> targets, Set<String> invariants, RunOptions options) {
        this(targets, invariants, options, FreshExecutions.BY_DEFAULT);
    }

    /** @param freshExecutions the settings for random executions */
    public EngineExperiment(
            IntFunction<Target> targets, Set<String> invariants, RunOptions options, FreshExecutions freshExecutions) {
        this.targets = targets;
        this.invariants = Set.copyOf(invariants);
        this.options = options.withMaxDeliveries(Long.MAX_VALUE);
        this.freshExecutions = freshExecutions;
    }

    /**
     * Rejects candidates that redirect a command to a node that the scenario might never send it to. Returns this
     * experiment.
     */
    public EngineExperiment keepingReceiversOf(Schedule original, Workload workload) {
        plausible = new OriginalCommands(commands(original).toList(), workload)::allowReceiverOf;
        return this;
    }

    /** Lets some extensions reduce their scripts. Returns this experiment. */
    public EngineExperiment extendedBy(List<? extends SearchExtension> all) {
        extensions = List.copyOf(all);
        return this;
    }

    @Override
    public List<Schedule> smaller(Schedule script) {
        return extensions.stream().flatMap(extension -> extension.smaller(script).stream()).toList();
    }

    private static Stream<Command> commands(Schedule schedule) {
        return schedule.events().stream().map(At::plain).filter(Command.class::isInstance).map(Command.class::cast)
                .filter(command -> !command.client().equals(Workload.PROBER));
    }

    @Override
    public @Nullable Execution run(Candidate candidate) {
        Schedule schedule = candidate.schedule();
        replay = new GuidedReplay(candidate);
        causes.clear();
        passingSteps = 0;
        hookError = Optional.empty();
        if (schedule.isScript()) {
            return runScript(schedule);
        }
        if (!commands(schedule).allMatch(plausible)) {
            return null;
        }
        return schedule.header().timing().simulated() ? runTimed(schedule) : runGuided(schedule.header(), replay);
    }

    private @Nullable Execution runScript(Schedule script) {
        Optional<Coordinator> coordinator = coordinator(script.header().nodes());
        if (coordinator.isEmpty()) {
            return null;
        }
        Strategy unused = ScheduleReplay.lenient(List.of());
        return execute(coordinator.get(), script, unused);
    }

    private @Nullable Execution runTimed(Schedule candidate) {
        Optional<Coordinator> coordinator = coordinator(candidate.header().nodes());
        if (coordinator.isEmpty()) {
            return null;
        }
        ScheduleReplay timed = ScheduleReplay.lenient(candidate.events());
        Execution result = execute(coordinator.get(), candidate.header(), timed);
        // A candidate that ends at a fixed time may merely fail later.
        if (endsWithRecovery(candidate.events()) && timed.passed(coordinator.get())) {
            passingSteps = causes.size();
        }
        if (result != null) {
            return result;
        }
        return runAtCalls(candidate, coordinator.get());
    }

    private static boolean endsWithRecovery(List<Event> events) {
        return !events.isEmpty() && At.plain(events.getLast()) instanceof BeginRecovery;
    }

    private @Nullable Execution runGuided(Header header, GuidedReplay guide) {
        Optional<Coordinator> coordinator = coordinator(header.nodes());
        if (coordinator.isEmpty()) {
            return null;
        }
        Strategy skipping = recoveryPhases.skippingKnown(guide, header);
        return recoveryPhases.result(execute(coordinator.get(), header, skipping));
    }

    /**
     * Runs a candidate again if it may have passed only because a fault missed its call. Removing any event changes the
     * later latencies. Returns null if there is no violation.
     */
    private @Nullable Execution runAtCalls(Schedule candidate, Coordinator coordinator) {
        List<At> faults = Retiming.namedFaults(candidate);
        if (faults.isEmpty() || faults.size() > MAX_MOVED_FAULTS || retimings == MAX_RETIMINGS) {
            return null;
        }
        try {
            List<Event> executed = coordinator.events();
            if (faults.stream().allMatch(fault -> Retiming.hitItsCall(fault, executed))) {
                return null;
            }
            if (!faults.stream().allMatch(fault -> mayOccur(fault.point().orElseThrow().call(), coordinator))) {
                return null;
            }
            retimings++;
            Retiming retiming = Retiming.afterReplay(coordinator, candidate);
            if (!retiming.missing().isEmpty()) {
                return null;
            }
            return execute(coordinator, candidate.header(), ScheduleReplay.lenient(retiming.schedule().events()));
        } catch (HookError error) {
            hookError = Optional.of(error);
            return null;
        }
    }

    /** Returns false if the last execution had nothing that could lead to a call, usually as its command is gone. */
    private static boolean mayOccur(CallId wanted, Coordinator coordinator) {
        List<Call> calls = coordinator.world().port().calls().all();
        if (wanted.request().isEmpty()) {
            return calls.stream().map(Call::route).anyMatch(wanted.route()::matches);
        }
        return calls.stream().map(Call::cause).distinct().map(ClientRequest::kind)
                .anyMatch(wanted.request()::equals);
    }

    @Override
    public Optional<HookError> hookError() {
        return hookError;
    }

    @Override
    public long steps() {
        return causes.size();
    }

    @Override
    public long passingSteps() {
        return passingSteps;
    }

    @Override
    public List<Matching> equivalentMatchings() {
        return Objects.requireNonNull(replay, "no candidate has run").equivalentMatchings();
    }

    @Override
    public @Nullable Execution runRandom(Header header, long number) {
        causes.clear();
        Optional<Coordinator> coordinator = coordinator(header.nodes());
        if (coordinator.isEmpty()) {
            return null;
        }
        Strategy random = freshExecutions.strategy(coordinator.get(), new NumberedExecution(header.seed(), number));
        return execute(coordinator.get(), header, random);
    }

    private @Nullable Execution execute(Coordinator coordinator, Header header, Strategy strategy) {
        return execute(coordinator, new Schedule(header, List.of()), strategy);
    }

    /**
     * Runs one execution. Returns null if there is no violation.
     *
     * @param schedule the header, and either no events or the lines of a script, which take the place of the strategy
     */
    private @Nullable Execution execute(Coordinator coordinator, Schedule schedule, Strategy strategy) {
        causes.clear();
        try {
            Outcome outcome = checkers.computeIfAbsent(coordinator, Checker::new).replay(schedule, strategy, causes);
            if (outcome instanceof Outcome.Unsupported unsupported) {
                throw new UncontrolledException(unsupported.uncontrolled());
            }
            if (outcome instanceof Outcome.Violated violated) {
                return execution(coordinator, schedule.header(), violated);
            }
            return null;
        } catch (HookError error) {
            // Removing events leads to states that the scenario's code need not expect, so only the candidate is lost.
            hookError = Optional.of(error);
            return null;
        }
    }

    private Execution execution(Coordinator coordinator, Header header, Outcome.Violated violated) {
        List<Event> events = coordinator.events();
        World world = coordinator.world();
        List<String> nodes = world.options().nodes();
        Schedule schedule = new Schedule(header.withServers(world.port().servers().values()), events);
        long cost = ReplayCost.of(coordinator);
        if (header.timing().simulated()) {
            // The schedule lists only interventions, and no step of the system causes those.
            return Execution.of(nodes, schedule, violated.violation(), cost);
        }
        List<Step> steps = causes.steps(world, events);
        // Only a safety violation can be reproduced by listing the steps of the recovery phase in its place.
        List<Event> recoveryPhaseEvents = violated.liveness() ? List.of() : causes.after(events.size());
        return new Execution(nodes, schedule, violated.violation(), steps, recoveryPhaseEvents, cost);
    }

    /** Returns the coordinator for the given number of nodes, or empty if the target does not support it. */
    private Optional<Coordinator> coordinator(int nodes) {
        Optional<Coordinator> coordinator = coordinators.computeIfAbsent(nodes, this::open);
        heartbeat.of(coordinator.orElse(null));
        return coordinator;
    }

    /** Returns the reason why the current candidate hangs, or null. Any thread may call this. */
    public @Nullable UncontrolledBehavior hangReason() {
        return watchdog.check();
    }

    private Optional<Coordinator> open(int nodes) {
        heartbeat.opens();
        Target target;
        try {
            target = targets.apply(nodes);
        } catch (IllegalArgumentException | HookError refused) {
            // A scenario may reject a cluster size in any way.
            return Optional.empty();
        }
        if (target.nodes().size() != nodes) {
            return Optional.empty();
        }
        return Optional.of(new Coordinator(target, target.invariants(invariants), options));
    }

    @Override
    public void close() {
        recoveryPhases.forget();
        coordinators.values().stream().flatMap(Optional::stream).forEach(Coordinator::close);
    }
}
