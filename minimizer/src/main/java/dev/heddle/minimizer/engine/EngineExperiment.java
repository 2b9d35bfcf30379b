package dev.heddle.minimizer.engine;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.ReplayCost;
import dev.heddle.harness.run.replay.Retiming;
import dev.heddle.harness.run.replay.ScheduleReplay;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.CallId;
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
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An experiment that replays candidates on a target. It opens one system per cluster size, and reuses it. */
public final class EngineExperiment implements Experiment {
    /** The limits on moving faults to their calls, which takes an execution for each fault, and then one more. */
    private static final int MAX_MOVED_FAULTS = 2;
    private static final int MAX_RETIMINGS = 16;

    private final IntFunction<Target> targets;
    private final Set<String> invariants;
    private final RunOptions options;
    private final Map<Integer, Coordinator> coordinators = new HashMap<>();
    private final Causes causes = new Causes();
    private final RecoveryPhases recoveryPhases = new RecoveryPhases();
    private final Heartbeat heartbeat = new Heartbeat();
    private final Watchdog watchdog = new Watchdog(Thread.currentThread(), heartbeat);
    private final FreshExecutions fresh;
    private GuidedReplay replay;
    private long passingSteps;
    private int retimings;
    private Predicate<Command> plausible = command -> true;

    /**
     * @param targets returns the target with the given number of nodes, or throws an {@link IllegalArgumentException}
     *     if there is none
     * @param invariants the ids of the invariants to check
     */
    public EngineExperiment(IntFunction<Target> targets, Set<String> invariants, RunOptions options) {
        this(targets, invariants, options, FreshExecutions.BY_DEFAULT);
    }

    /** @param fresh the settings for random executions */
    public EngineExperiment(
            IntFunction<Target> targets, Set<String> invariants, RunOptions options, FreshExecutions fresh) {
        this.targets = targets;
        this.invariants = Set.copyOf(invariants);
        this.options = options.withMaxDeliveries(Long.MAX_VALUE);
        this.fresh = fresh;
    }

    /**
     * Rejects candidates that redirect a command to a node that the scenario might never send it to. Returns this
     * experiment.
     */
    public EngineExperiment keepingReceiversOf(Schedule original, Workload workload) {
        List<Command> sent = commands(original).toList();
        Map<String, List<Command>> byText = sent.stream().collect(Collectors.groupingBy(Command::text));
        plausible = command -> {
            Predicate<Command> redirected = known -> known.node().equals(command.node())
                    || workload.canRedirect(known.text(), known.node(), command.node());
            if (command.startsSession()) {
                return sent.stream().anyMatch(known -> known.node().equals(command.node()));
            }
            // Renaming a node can also change a command's text, in which case it could derive from any original
            // command.
            return byText.containsKey(command.text())
                    ? byText.get(command.text()).stream().anyMatch(redirected)
                    : sent.stream().allMatch(redirected);
        };
        return this;
    }

    private static Stream<Command> commands(Schedule schedule) {
        return schedule.events().stream().map(At::plain).filter(Command.class::isInstance).map(Command.class::cast)
                .filter(command -> !command.client().equals(Workload.PROBER));
    }

    @Override
    public Execution run(Candidate candidate) {
        Header header = candidate.schedule().header();
        replay = new GuidedReplay(candidate);
        passingSteps = 0;
        if (Script.isScript(candidate.schedule().events())) {
            return runScript(candidate.schedule());
        } else if (!commands(candidate.schedule()).allMatch(plausible)) {
            return null;
        } else if (header.timing().simulated()) {
            List<Event> events = candidate.schedule().events();
            ScheduleReplay timed = ScheduleReplay.lenient(events);
            Execution result = run(header, any -> timed);
            Coordinator coordinator = coordinators.get(header.nodes());
            // A candidate that ends at a fixed time may merely fail later.
            boolean recovers = !events.isEmpty() && At.plain(events.get(events.size() - 1)) instanceof BeginRecovery;
            passingSteps = recovers && coordinator != null && timed.passed(coordinator) ? causes.size() : 0;
            return result == null && coordinator != null ? runAtCalls(candidate.schedule(), coordinator) : result;
        }
        Strategy skipping = recoveryPhases.skippingKnown(replay, header);
        return recoveryPhases.result(run(header, any -> skipping));
    }

    private Execution runScript(Schedule script) {
        return run(script.header(), script.events(), any -> ScheduleReplay.lenient(List.of()));
    }

    /**
     * Runs a candidate again if it may have passed only because a fault missed its call. Removing any event changes the
     * later latencies. Returns null if there is no violation.
     */
    private Execution runAtCalls(Schedule candidate, Coordinator coordinator) {
        List<At> faults = Retiming.namedFaults(candidate);
        if (faults.isEmpty() || faults.size() > MAX_MOVED_FAULTS || retimings == MAX_RETIMINGS) {
            return null;
        }
        try {
            List<Event> executed = coordinator.events();
            if (faults.stream().allMatch(fault -> Retiming.hitItsCall(fault, executed))
                    || !faults.stream().allMatch(fault -> mayCome(fault.point().orElseThrow().call(), coordinator))) {
                return null;
            }
            retimings++;
            Retiming retiming = Retiming.afterReplay(coordinator, candidate);
            return retiming.missing().isEmpty()
                    ? run(candidate.header(), any -> ScheduleReplay.lenient(retiming.schedule().events())) : null;
        } catch (HookError unfit) {
            return null;
        }
    }

    /** Returns false if the last execution has no trace of a call, usually because its command was removed. */
    private static boolean mayCome(CallId wanted, Coordinator coordinator) {
        List<Call> calls = coordinator.world().port().calls().all();
        if (wanted.request().isEmpty()) {
            return calls.stream().map(Call::route).anyMatch(wanted.route()::matches);
        }
        return calls.stream().map(Call::cause).distinct().map(ClientRequest::kind)
                .anyMatch(wanted.request()::equals);
    }

    @Override
    public long passingSteps() {
        return passingSteps;
    }

    @Override
    public List<Matching> equivalentMatchings() {
        return replay.equivalentMatchings();
    }

    @Override
    public Execution runRandom(Header header, long number) {
        return run(header, coordinator -> fresh.strategy(coordinator, new NumberedExecution(header.seed(), number)));
    }

    /** Returns null if there is no violation, or no target with the header's number of nodes. */
    private Execution run(Header header, Function<Coordinator, Strategy> strategy) {
        return run(header, List.of(), strategy);
    }

    /** @param script the lines of a script, which take the place of the strategy, or none */
    private Execution run(Header header, List<Event> script, Function<Coordinator, Strategy> strategy) {
        Coordinator coordinator = coordinator(header.nodes());
        Strategy chosen = coordinator == null ? null : strategy.apply(coordinator);
        causes.clear();
        try {
            Outcome outcome = chosen == null
                    ? null
                    : coordinator.selfChecks().replay(new Schedule(header, script), chosen, causes);
            if (outcome instanceof Outcome.Unsupported rejected) {
                throw new UncontrolledException(rejected.uncontrolled());
            }
            return outcome instanceof Outcome.Violated violated ? execution(coordinator, header, violated) : null;
        } catch (HookError unfit) {
            return null;
        }
    }

    private Execution execution(Coordinator coordinator, Header header, Outcome.Violated violated) {
        List<Event> events = coordinator.events();
        World world = coordinator.world();
        boolean timed = header.timing().simulated();
        return new Execution(
                world.options().nodes(),
                new Schedule(header.withServers(world.port().servers().values()), events),
                violated.violation(),
                timed ? Collections.nCopies(events.size(), Step.UNRELATED) : causes.steps(world, events),
                timed || violated.liveness() ? List.of() : causes.after(events.size()),
                ReplayCost.of(coordinator));
    }

    /** Returns the coordinator for the given number of nodes, or null if the target does not support it. */
    private Coordinator coordinator(int nodes) {
        if (!coordinators.containsKey(nodes)) {
            heartbeat.opens();
            coordinators.put(nodes, open(nodes));
        }
        Coordinator coordinator = coordinators.get(nodes);
        heartbeat.of(coordinator);
        return coordinator;
    }

    /** Returns the reason why the current candidate hangs, or null. Any thread may call this. */
    public UncontrolledBehavior hangs() {
        return watchdog.check();
    }

    private Coordinator open(int nodes) {
        Target target;
        try {
            target = targets.apply(nodes);
        } catch (IllegalArgumentException | HookError refused) {
            return null;
        }
        if (target.nodes().size() != nodes) {
            return null;
        }
        return new Coordinator(target, target.invariants(invariants), options);
    }

    @Override
    public void close() {
        recoveryPhases.forget();
        coordinators.values().stream().filter(c -> c != null).forEach(Coordinator::close);
    }
}
