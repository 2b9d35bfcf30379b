package dev.heddle.system;

import dev.heddle.api.NodeSpec;
import dev.heddle.api.Program;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.loading.LoadingException;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.system.codec.Addresses;
import dev.heddle.system.codec.Translation;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.definition.ProgramPaths;
import dev.heddle.system.process.Installation;
import dev.heddle.system.process.NodeVersions;
import dev.heddle.system.scenario.DefinedScenario;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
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
        Installation current = of(node, definition.process(index).program);
        boolean hasActors =
                current == scenarioInstallation ? addresses != Addresses.NONE
                        : definition.translation(current.loader()) != null;
        definition.outsideCluster.set(index, definition.process(index).server || !hasActors);
        Program old = definition.oldVersion(index);
        return new NodeVersions(current, old == null ? null : of(node, old));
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
        Method main = Unsimulated.call(() -> mainMethod(classes, program.mainClass()));
        Plugin plugin = Plugin.of(classes);
        if (plugin.addresses() != Addresses.NONE) {
            scenario.definition().translations
                    .add(new Translation(scenario.loader(), addresses, classes.loader(), plugin.addresses()));
        }
        return new Installation(classes.loader(),
                plugin.prepareProcesses(scenario.definition(), classes.loader()),
                arguments -> call(main, arguments));
    }

    private static Method mainMethod(TargetClassPath classes, String name) {
        try {
            Method main = classes.load(name).getMethod("main", String[].class);
            if (!Modifier.isStatic(main.getModifiers())) {
                throw new NoSuchMethodException(main.toString());
            }
            main.setAccessible(true);
            return main;
        } catch (NoSuchMethodException e) {
            throw new LoadingException(name + " has no public static method main(String[]); specify another class", e);
        } catch (NoClassDefFoundError e) {
            throw new LoadingException(classes.missing(name, e), e);
        }
    }

    private static void call(Method main, String[] arguments) throws Throwable {
        try {
            main.invoke(null, (Object) arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
