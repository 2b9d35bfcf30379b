package dev.heddle.system.testing;

import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.system.suite.TestCheck;
import dev.heddle.system.suite.TestProgram;
import java.util.List;
import java.util.function.BiConsumer;

/** The target that runs a set of tests. */
public final class TestTarget implements Target {
    private final TestProgram program;
    private final String focus;
    private final BiConsumer<SimulatedProcess, TestProgram> plugin;

    /**
     * @param focus the test whose failure is a violation and whose completion ends the execution, or the name of a
     *     {@link TestCheck}; empty for none
     * @param plugin is called for each new process
     */
    public TestTarget(TestProgram program, String focus, BiConsumer<SimulatedProcess, TestProgram> plugin) {
        this.plugin = plugin;
        this.program = program;
        this.focus = focus;
    }

    @Override
    public List<String> nodes() {
        return program.jvmNames();
    }

    @Override
    public List<Invariant> invariants() {
        TestCheck check = TestCheck.named(focus);
        if (check.isWarning()) {
            return List.of(program.threadsFinish(check));
        }
        return focus.isEmpty() ? List.of() : List.of(program.passes(focus));
    }

    @Override
    public boolean needsNoCommands() {
        return true;
    }

    @Override
    public TargetSystem open(World world) {
        return world.size() > 1
                ? new MultiJvmSystem(program, focus, world, plugin)
                : new SingleJvmSystem(program, focus, world, plugin);
    }
}
