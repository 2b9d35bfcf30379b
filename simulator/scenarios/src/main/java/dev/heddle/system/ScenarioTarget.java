package dev.heddle.system;

import dev.heddle.api.Commands;
import dev.heddle.api.NodeSpec;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.harness.inject.command.RequestCatalog;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Declarations;
import dev.heddle.harness.run.Judge;
import dev.heddle.harness.run.Preferences;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.world.LossLimit;
import dev.heddle.harness.world.NodeLoss;
import dev.heddle.harness.world.ServerFaults;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.host.AppVersion;
import dev.heddle.invariants.GeneralInvariants;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.process.NodeVersions;
import dev.heddle.system.process.ProcessSystem;
import dev.heddle.system.property.ReadyCondition;
import dev.heddle.system.reflection.Hooks;
import dev.heddle.system.scenario.DefinedScenario;
import dev.heddle.system.scenario.ScenarioExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A scenario as an engine target. */
final class ScenarioTarget implements Target {
    private final Definition definition;
    private final Commands commands;
    private final RequestCatalog catalog;
    private final Function<World, TargetSystem> systems;
    private final List<ScenarioExtension> extensions;

    ScenarioTarget(DefinedScenario scenario, Plugin plugin, List<ScenarioExtension> extensions) {
        this.extensions = extensions;
        definition = scenario.definition();
        definition.clientCommands().complete(scenario.loader(), plugin.addresses());
        commands = definition.commands();
        catalog = definition.clientCommands().catalog(preferences().commands(), definition.spec.statuses);
        if (definition.hasProcesses()) {
            List<NodeVersions> installations = new Installations(scenario, plugin).installAll();
            systems = world -> new ProcessSystem(scenario, world, installations);
        } else {
            systems = plugin.prepareActors(scenario);
        }
    }

    @Override
    public List<String> nodes() {
        return definition.nodes();
    }

    @Override
    public List<String> replicas() {
        return CallId.largestGroupOfReplicas(
                definition.specs().stream().filter(node -> !ScenarioSpec.isServer(node)).map(NodeSpec::name).toList());
    }

    @Override
    public List<Invariant> invariants() {
        return declaredAndBuiltIn().filter(invariant -> !isSkipped(invariant)).toList();
    }

    /** Returns the optional invariants and those that the scenario skips, so that users can still select them. */
    @Override
    public List<Invariant> optionalInvariants() {
        return Stream.concat(definition.optional.stream(), declaredAndBuiltIn().filter(this::isSkipped)).toList();
    }

    private Stream<Invariant> declaredAndBuiltIn() {
        return Stream.concat(
                GeneralInvariants.addedTo(definition.invariants).stream(), definition.selfChecks().stream());
    }

    private boolean isSkipped(Invariant invariant) {
        return definition.spec.skipped.contains(invariant.id());
    }

    @Override
    public Workload workload() {
        if (commands == null) {
            return Workload.NONE;
        }
        return new ScenarioWorkload(commands, definition.clientCommands(), catalog, definition.load);
    }

    @Override
    public List<String> accepted() {
        return List.copyOf(definition.spec.accepted);
    }

    @Override
    public Declarations declarations() {
        List<String> processes = new ArrayList<>();
        List<String> upgraded = new ArrayList<>();
        List<String> clients = new ArrayList<>();
        int processCount = definition.hasProcesses() ? nodes().size() : 0;
        for (int i = 0; i < processCount; i++) {
            String name = nodes().get(i);
            if (definition.process(i).client != null && definition.hasClients()) {
                clients.add(name);
                continue;
            }
            if (definition.process(i).server) {
                continue;
            }
            if (definition.oldVersion(i) == null) {
                processes.add(name);
            } else {
                processes.add(AppVersion.OLD.nameOn(name));
                upgraded.add(AppVersion.NEW.nameOn(name));
            }
        }
        return new Declarations(processes, upgraded, clients, definition.spec.waivers);
    }

    @Override
    public boolean needsNoCommands() {
        return commands == null && definition.hasProcesses();
    }

    @Override
    public int clients() {
        return definition.spec.clients;
    }

    @Override
    public Set<FaultKind> faults() {
        return Faults.with(definition.faults());
    }

    @Override
    public ServerFaults serverFaults() {
        return definition.serverFaults;
    }

    @Override
    public List<LossLimit> lossLimits() {
        return definition.spec.lossLimits.stream()
                .map(limit -> new LossLimit(NodeLoss.valueOf(limit.loss().name()), limit.nodes(), limit.recovery()))
                .toList();
    }

    @Override
    public Preferences preferences() {
        return definition.preferences();
    }

    /** Leaves out the default number of sessions, which only limits how many overlap. */
    @Override
    public int maxCommands() {
        return Objects.requireNonNullElse(definition.spec.maxCommands, Integer.MAX_VALUE);
    }

    @Override
    public int recoveryMillis() {
        return Math.toIntExact(definition.recoveryPhase().toMillis());
    }

    @Override
    public Optional<Predicate<Cluster>> newReadiness() {
        if (definition.spec.ready == null) {
            return Optional.empty();
        }
        Predicate<Cluster> ready = new ReadyCondition(definition);
        return Optional.of(cluster -> Hooks.call("readyWhen", () -> ready.test(cluster)));
    }

    @Override
    public List<Judge> newJudges(Coordinator coordinator) {
        return extensions.stream().flatMap(extension -> extension.newJudge(coordinator).stream()).toList();
    }

    @Override
    public TargetSystem open(World world) {
        return systems.apply(world);
    }
}
