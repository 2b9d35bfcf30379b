package dev.heddle.system.definition;

import static dev.heddle.api.ScenarioSpec.settingsOf;
import static java.util.Objects.requireNonNullElse;

import dev.heddle.api.Client;
import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Commands;
import dev.heddle.api.NodeSpec;
import dev.heddle.api.ProcessSpec;
import dev.heddle.api.Program;
import dev.heddle.api.RandomSource;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.StatedLoad;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.fault.Shutdown.Upgrade;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Preferences;
import dev.heddle.harness.schedule.SessionPlan;
import dev.heddle.harness.schedule.StartDate;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.world.ServerFaults;
import dev.heddle.jvm.service.ServiceProcess;
import dev.heddle.system.codec.Translation;
import dev.heddle.system.command.ClientCommands;
import dev.heddle.system.workload.WorkloadCommands;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A scenario's description in the engine's terms, with defaults applied. */
public final class Definition {
    /** The default number of commands if some of them are sessions, each of which makes several calls. */
    private static final int DEFAULT_SESSIONS = 12;
    private static final int MAX_SESSION_SEED = 999_999;
    private static final int MAX_SESSION_STEPS = 8;
    private static final int ROUNDS_WITH_SERVERS = 3;

    /**
     * The default execution length for processes. It is a duration, because heartbeats would exhaust a delivery limit.
     */
    private static final Duration PROCESS_TIME = Duration.ofSeconds(90);

    /** The approximate time that a cluster with default settings takes to remove a crashed node. */
    private static final Duration CLUSTER_REACTION = Duration.ofSeconds(30);

    /** The time added to the default execution length for each upgraded node. */
    private static final Duration UPGRADE_TIME = Duration.ofSeconds(40);

    public final List<Invariant> invariants = new ArrayList<>();
    /** The invariants that are checked only on request. */
    public final List<Invariant> optional = new ArrayList<>();
    /** The indexes of the servers, and of the programs without an actor library. */
    public final BitSet outsideCluster = new BitSet();
    /** The converters that copy values to and from each program that has an actor library. */
    public final List<Translation> translations = new ArrayList<>();
    public final ScenarioSpec spec;
    /** The wall-clock time at the start of an execution. */
    public final StartDate date;
    public final ServerFaults serverFaults;
    public final Optional<StatedLoad> load;
    public final Optional<WorkloadCommands> workload;
    /** The property that reads acknowledged commands back, or null. */
    public Invariant readBacks;
    private final ClientCommands commands = new ClientCommands();
    private final List<NodeSpec<?>> specs;
    private final List<String> names;

    /**
     * Creates a definition without invariants.
     *
     * @param ofFile the requests in the scenario's file
     * @throws IllegalArgumentException if the description has an invalid value
     */
    public Definition(ScenarioSpec spec, List<ListedRequest> ofFile) {
        this.spec = spec;
        specs = spec.nodes();
        names = spec.nodeNames();
        date = spec.beginsAt == null ? StartDate.DEFAULT : new StartDate(spec.beginsAt);
        serverFaults = new ServerFaults(
                requireNonNullElse(spec.serverFaults, ServerFaults.DEFAULT.share()), spec.serversLosePower);
        for (ScenarioSpec.CommandSpec command : spec.commands) {
            if (command.generator() == null) {
                settingsOf(command.receivers().get(0)).main = arguments -> ServiceProcess.serveForever();
            }
            commands.add(names, command.receivers(), requireNonNullElse(command.generator(), Definition::session));
        }
        load = LoadSettings.of(spec);
        addList(ofFile);
        spec.customCommands.forEach(commands::setCustom);
        commands.allow(spec.commandClasses);
        workload = Optional.ofNullable(spec.workload).map(this::commandsOf);
        workload.ifPresent(commands::setCustom);
    }

    private WorkloadCommands commandsOf(ClientWorkload.Settings settings) {
        boolean hasOtherCommands = !spec.commands.isEmpty() || !spec.customCommands.isEmpty() || hasList();
        if (hasOtherCommands || spec.load != null) {
            throw new IllegalArgumentException("workload(…) must be the only source of commands; remove the scenario's"
                    + " other commands, clients, requests and load");
        }
        if (settings.messages != null && settings.clients != null) {
            throw new IllegalArgumentException("asMessages(…) and throughClients(…) cannot be combined; remove one");
        }
        if (settings.messages == null && !hasProcesses()) {
            throw new IllegalArgumentException("the workload of a scenario of actors needs asMessages(…)");
        }
        List<String> members =
                specs.stream().filter(node -> !ScenarioSpec.isServer(node)).map(NodeSpec::name).toList();
        List<NodeSpec<?>> machines =
                specs.stream().filter(node -> hasProcesses() && settingsOf(node).client != null).toList();
        machines.forEach(machine -> settingsOf(machine).main = arguments -> ServiceProcess.serveForever());
        List<String> receivers = machines.isEmpty() ? members : machines.stream().map(NodeSpec::name).toList();
        return new WorkloadCommands(settings, new WorkloadCommands.Nodes(members, receivers), spec.asynchronous);
    }

    private void addList(List<ListedRequest> ofFile) {
        if (spec.requestFile != null && !spec.listedCommands.isEmpty()) {
            throw new IllegalArgumentException("requests(…) and commandsInOrder(…) cannot be combined; remove one");
        }
        if (spec.asynchronous && !spec.listedCommands.isEmpty()) {
            throw new IllegalArgumentException("commandsInOrder(…) requires simulated time; remove asynchronous()");
        }
        if (!hasList() && !spec.ignoredFields.isEmpty()) {
            throw new IllegalArgumentException("ignoresFields(…) has no effect; add requests(…) or commandsInOrder(…)");
        }
        ofFile.forEach(commands::addListed);
        spec.listedCommands.forEach(command -> commands.addListed(names, command.receivers(), command.generator()));
    }

    /** Returns a command that starts a session. */
    private static String session(RandomSource random, Client client) {
        return new SessionPlan(random.between(1, MAX_SESSION_SEED),
                IntStream.rangeClosed(1, random.between(1, MAX_SESSION_STEPS)).boxed().toList()).text();
    }

    public ClientCommands clientCommands() {
        return commands;
    }

    /** Returns the checks that need no property. A property of the scenario with the same id takes the place of one. */
    public List<Invariant> selfChecks() {
        List<Invariant> checks = new ArrayList<>();
        if (hasList()) {
            checks.addAll(SelfCheck.OF_OUTCOMES);
            checks.add(SelfCheck.SAME_REPLY);
        }
        if (hasProcesses()) {
            checks.addAll(SelfCheck.OF_HEALTH);
        }
        if (load.isPresent()) {
            checks.add(SelfCheck.RECOVERS_UNDER_LOAD);
        }
        checks.removeIf(check -> invariants.stream().anyMatch(declared -> declared.id().equals(check.id())));
        return checks;
    }

    /** Returns true if the scenario has a request file, or commands in order. */
    public boolean hasList() {
        return spec.requestFile != null || !spec.listedCommands.isEmpty();
    }

    /** Returns true if the scenario has a client written as code. */
    public boolean hasClients() {
        return hasProcesses() && spec.workload == null
                && specs.stream().anyMatch(node -> settingsOf(node).client != null);
    }

    /** Returns the settings of the process at the given index. */
    public ProcessSpec.Settings process(int node) {
        return settingsOf(specs.get(node));
    }

    /** Returns the version that a process runs until it is upgraded, or null if it has only one. */
    public Program oldVersion(int node) {
        ProcessSpec.Settings settings = process(node);
        if (settings.old != null) {
            return settings.old;
        }
        // The scenario's old version is that of the application, not of its servers.
        return settings.server ? null : spec.old;
    }

    /** Returns true if a node counts as part of the application's cluster for discovery, seed nodes and majorities. */
    public boolean canBeMember(int node) {
        return !outsideCluster.get(node);
    }

    /** Returns the converter for objects from a program's class loader, or null for any other loader. */
    public Translation translation(ClassLoader loader) {
        for (Translation translation : translations) {
            if (translation.programLoader() == loader) {
                return translation;
            }
        }
        return null;
    }

    /** Returns the nodes, in the order in which they start. */
    public List<NodeSpec<?>> specs() {
        return specs;
    }

    /** Returns the names of the nodes. */
    public List<String> nodes() {
        return names;
    }

    /** Returns true if the nodes are processes, and false if they are actors of one system. */
    public boolean hasProcesses() {
        return specs.get(0) instanceof ProcessSpec;
    }

    /** Returns the clients' commands, or null if there are none. */
    public Commands commands() {
        return commands.all();
    }

    /** Returns the node that received a command, and the other nodes that are known to be valid receivers for it. */
    public List<String> receiversLike(ClientEvent command) {
        String receiver = names.get(command.node());
        if (!command.begins(ClientEvent.Role.COMMAND)) {
            return List.of(receiver);
        }
        return names.stream()
                .filter(node -> node.equals(receiver) || commands.canRedirect(command.text(), receiver, node))
                .toList();
    }

    /** Returns the length of a recovery phase, which lasts until the latest deadline of any property. */
    public Duration recoveryPhase() {
        Duration longest = spec.recovery;
        for (Invariant invariant : invariants) {
            Duration deadline = invariant.within();
            if (deadline != null && deadline.compareTo(longest) > 0) {
                longest = deadline;
            }
        }
        return longest;
    }

    /** Returns the search settings. By default, all executions have a recovery phase if a property has a deadline. */
    public Preferences preferences() {
        Timing timing = spec.asynchronous ? Timing.ASYNCHRONOUS : Timing.SIMULATED;
        int defaultCommands = hasClients() ? DEFAULT_SESSIONS : Preferences.DEFAULT.commands();
        Map<String, Double> weights = new TreeMap<>();
        spec.weights.forEach((kind, weight) -> weights.put(kind.toString(), weight));
        Duration maxClockSkew = requireNonNullElse(spec.maxClockSkew, Preferences.DEFAULT.maxClockSkew());
        double defaultRecoveryShare = hasDeadlines() ? 1 : Preferences.DEFAULT.recoveryShare();
        Duration reaction = hasProcesses() ? CLUSTER_REACTION : Preferences.DEFAULT.reaction();
        return new Preferences(timing, requireNonNullElse(spec.maxCommands, defaultCommands), weights, maxClockSkew,
                requireNonNullElse(spec.recoveryShare, defaultRecoveryShare), withRounds(limits()), reaction);
    }

    /** Returns true if a property checks that the system recovers in time. */
    public boolean hasDeadlines() {
        return invariants.stream().anyMatch(invariant -> invariant.within() != null);
    }

    private Limits withRounds(Limits limits) {
        if (spec.rounds != null && spec.rounds > 1 && spec.asynchronous) {
            throw new IllegalArgumentException("rounds require simulated time; remove rounds(…) or asynchronous()");
        }
        if (spec.rounds != null) {
            return limits.withRounds(spec.rounds);
        }
        // A real server is slow to start, so several rounds share one start.
        boolean hasRealServer = specs.stream().filter(ScenarioSpec::isServer).map(ScenarioSpec::settingsOf)
                .anyMatch(server -> server.service == null && server.client == null);
        return hasRealServer ? limits.withRounds(ROUNDS_WITH_SERVERS) : limits;
    }

    private Limits limits() {
        if (spec.runsFor != null) {
            return Limits.ofTime(spec.runsFor);
        }
        if (!hasProcesses()) {
            return workload.isPresent() && !spec.asynchronous ? Limits.ofTime(PROCESS_TIME) : Limits.DEFAULT;
        }
        return Limits.ofTime(PROCESS_TIME.plus(UPGRADE_TIME.multipliedBy(upgradedNodeCount()))).asExtensible();
    }

    /** Returns the faults that the system must tolerate. */
    public Set<FaultKind> faults() {
        Set<FaultKind> faults = new HashSet<>();
        spec.faults.forEach(fault -> faults.add(Faults.named(fault.toString())));
        if (hasProcesses() && upgradedNodeCount() > 0) {
            faults.add(Upgrade.KIND);
        }
        return faults;
    }

    private long upgradedNodeCount() {
        return IntStream.range(0, specs.size()).filter(node -> oldVersion(node) != null).count();
    }
}
