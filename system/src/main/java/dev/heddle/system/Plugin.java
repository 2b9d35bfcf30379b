package dev.heddle.system;

import dev.heddle.api.internal.command.Addresses;
import dev.heddle.harness.suite.TestProgram;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.jvm.SimulatedProcess;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.system.process.ProcessSystem;
import dev.heddle.system.process.Resident;
import dev.heddle.system.scenario.DefinedScenario;
import java.util.function.Function;

/** An actor library, as a plug-in of the processes under test. The defaults describe processes without one. */
public interface Plugin {

    /** Returns the plug-in for the actor library of a class path, or one that adds nothing if there is no library. */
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
     * Checks the library's settings in a scenario, adds its invariants, and returns the function that opens the system.
     *
     * @throws IllegalArgumentException if the settings are invalid
     */
    default Function<World, TargetSystem> prepare(DefinedScenario scenario) {
        return world -> new ProcessSystem(scenario, world, system -> host -> new Resident() {});
    }

    /** Called for each new process whose main thread runs tests. */
    default void startTests(SimulatedProcess process, TestProgram program) {}
}
