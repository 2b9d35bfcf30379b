package dev.heddle.harness.run;

import dev.heddle.harness.invariant.MonitoredSystem;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.WorldView;
import dev.heddle.harness.world.error.HookError;

/** The adapter through which the monitors read a world. */
record MonitoredWorld(World world, Target target) implements MonitoredSystem {
    @Override
    public MonitorView newView() {
        return new WorldView(world);
    }

    @Override
    public boolean isUncontrolled() {
        return world.uncontrolled() != null;
    }

    @Override
    public boolean excuses(Violation violation) {
        return world.excuse(violation);
    }

    @Override
    public boolean asksAbout(Violation violation) {
        if (!WholeShutdown.isBeyondClaims(world, target)) {
            return false;
        }
        world.port().question(WholeShutdown.question(violation));
        return true;
    }

    @Override
    public void invariantThrew(String id, Throwable thrown) {
        if (thrown instanceof HookError known) {
            throw known;
        }
        if (!isUncontrolled()) {
            throw HookError.threw("the property " + id, thrown);
        }
    }
}
