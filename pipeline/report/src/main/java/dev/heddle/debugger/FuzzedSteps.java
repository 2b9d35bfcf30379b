package dev.heddle.debugger;

import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.World;

/** The steps that the debugger lets a fuzzer choose, up to a limit. */
final class FuzzedSteps implements Strategy {
    private final Strategy fuzzer;
    private int left;
    private int count;

    FuzzedSteps(Strategy fuzzer, int maxSteps) {
        this.fuzzer = fuzzer;
        left = maxSteps;
    }

    static FuzzedSteps none() {
        return new FuzzedSteps(world -> null, 0);
    }

    /** Returns the fuzzer's choice, or null once the fuzzer has finished or used all its steps. */
    @Override
    public Action choose(World world) {
        Action action = left > 0 ? fuzzer.choose(world) : null;
        left = action == null ? 0 : left - 1;
        count += action == null ? 0 : 1;
        return action;
    }

    int count() {
        return count;
    }
}
