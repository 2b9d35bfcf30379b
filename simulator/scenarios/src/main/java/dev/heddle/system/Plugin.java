package dev.heddle.system;

import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.system.codec.Addresses;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.process.Deployment;
import dev.heddle.system.process.ProcessPlugin;
import dev.heddle.system.scenario.DefinedScenario;
import dev.heddle.system.suite.TestProgram;
import java.util.function.Function;

/** An actor library, as a plug-in for the processes under test. The defaults describe processes without one. */
public interface Plugin {

    /** Returns the plug-in for the actor library on a classpath, or a no-op plug-in if there is no library. */
    static Plugin of(TargetClassPath classes) {
        return classes.adapter("ActorPlugin").map(Plugin::create).orElse(new Plugin() {});
    }

    private static Plugin create(Class<?> type) {
        try {
            return (Plugin) type.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the references that commands may contain. */
    default Addresses addresses() {
        return Addresses.NONE;
    }

    /**
     * Returns the function that opens a system whose nodes are actors.
     *
     * @throws IllegalArgumentException if the library's settings are invalid
     */
    default Function<World, TargetSystem> prepareActors(DefinedScenario scenario) {
        throw new IllegalArgumentException("an actor scenario requires Akka or Pekko on the classpath");
    }

    /**
     * Adds the library's invariants to a process-based scenario. Returns the function that creates the state shared by
     * all processes with the same class loader.
     *
     * @throws IllegalArgumentException if the library's settings are invalid
     */
    default Function<World, Deployment> prepareProcesses(Definition scenario, ClassLoader loader) {
        return world -> host -> new ProcessPlugin() {};
    }

    /** Called for each new process whose main thread runs tests. */
    default void startTests(SimulatedProcess process, TestProgram program) {}
}
