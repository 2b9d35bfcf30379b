package dev.heddle.system;

import dev.heddle.api.NodeSpec;
import dev.heddle.api.ProcessSpec;
import dev.heddle.api.Program;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.loading.LoadingException;
import dev.heddle.loading.MainMethod;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.system.codec.Addresses;
import dev.heddle.system.codec.Translation;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.definition.ProgramPaths;
import dev.heddle.system.process.Installation;
import dev.heddle.system.process.NodeVersions;
import dev.heddle.system.scenario.DefinedScenario;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The classpaths of a scenario's processes. */
final class Installations {
    private final DefinedScenario scenario;
    private final Addresses addresses;
    private final Installation scenarioInstallation;
    private final Map<ProgramKey, Installation> programs = new HashMap<>();

    /** The settings in which two nodes must agree to share an installation. */
    private record ProgramKey(String mainClass, Program.Sources sources, boolean server) {}

    /** @param plugin the plug-in for the scenario's classpath */
    Installations(DefinedScenario scenario, Plugin plugin) {
        this.scenario = scenario;
        addresses = plugin.addresses();
        scenarioInstallation = new Installation(
                scenario.loader(), plugin.prepareProcesses(scenario.definition(), scenario.loader()), null);
    }

    /**
     * Loads the programs of all nodes, and marks the nodes that cannot be cluster members in the definition.
     *
     * @throws IllegalArgumentException if a program cannot be loaded
     */
    List<NodeVersions> installAll() {
        return IntStream.range(0, scenario.definition().specs().size()).mapToObj(this::installVersions).toList();
    }

    private NodeVersions installVersions(int index) {
        Definition definition = scenario.definition();
        NodeSpec<?> node = definition.specs().get(index);
        ProcessSpec.Settings settings = definition.process(index);
        Installation current = of(node, settings.program);
        if (settings.mainClass != null) {
            settings.main = mainOnScenarioClassPath(node, settings.mainClass)::run;
        }
        boolean hasActors =
                current == scenarioInstallation ? addresses != Addresses.NONE
                        : definition.translation(current.loader()) != null;
        definition.outsideCluster.set(index, settings.server || !hasActors);
        Program old = definition.oldVersion(index);
        return new NodeVersions(current, old == null ? null : of(node, old));
    }

    private static MainMethod mainOf(TargetClassPath classes, String name) {
        // Only the classpath can suggest a similar name for a class that is missing.
        return MainMethod.named(classes.load(name.replace('/', '.')).getName(), classes.loader());
    }

    private MainMethod mainOnScenarioClassPath(NodeSpec<?> node, String mainClass) {
        try {
            return Unsimulated.call(() -> MainMethod.named(mainClass, scenario.loader()));
        } catch (LoadingException e) {
            throw new IllegalArgumentException("cannot start " + node.name() + ": " + e.getMessage(), e);
        }
    }

    private Installation of(NodeSpec<?> node, Program program) {
        if (program == null) {
            return scenarioInstallation;
        }
        boolean server = ScenarioSpec.isServer(node);
        try {
            return programs.computeIfAbsent(
                    new ProgramKey(program.mainClass(), program.sources(), server), key -> install(program, server));
        } catch (LoadingException e) {
            throw new IllegalArgumentException("cannot load the program for " + node.name() + ": " + e.getMessage(), e);
        }
    }

    private Installation install(Program program, boolean server) {
        List<Path> classPath = ProgramPaths.of(program);
        TargetClassPath classes = Unsimulated.call(
                () -> TargetClassPath.ofProgram(scenario.loader(), classPath, program.mainClass(), server));
        MainMethod main = Unsimulated.call(() -> mainOf(classes, program.mainClass()));
        Plugin plugin = Plugin.of(classes);
        if (plugin.addresses() != Addresses.NONE) {
            scenario.definition().translations
                    .add(new Translation(scenario.loader(), addresses, classes.loader(), plugin.addresses()));
        }
        return new Installation(classes.loader(),
                plugin.prepareProcesses(scenario.definition(), classes.loader()), main::run);
    }
}
