package dev.heddle.akka.testing;

import dev.heddle.akka.runtime.Slf4jLoggers;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.suite.TestProgram;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import java.util.List;

/** The target that runs some tests. The runner loads this class by name, through the loader of the tests. */
public final class TestTarget implements Target {
    private final TestProgram program;
    private final String focus;

    /** @param focus the test whose failure is a violation and whose end ends the execution; empty for none */
    public TestTarget(TestProgram program, String focus) {
        this.program = program;
        this.focus = focus;
        Slf4jLoggers.useBackend(program.loader());
    }

    @Override
    public List<String> nodes() {
        return List.of(TestProgram.NODE);
    }

    @Override
    public List<Invariant> invariants() {
        return focus.isEmpty() ? List.of() : List.of(program.passes(focus));
    }

    @Override
    public boolean needsNoCommands() {
        return true;
    }

    @Override
    public TargetSystem open(World world) {
        return new TestSystem(program, focus, world);
    }
}
