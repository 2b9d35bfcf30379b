package dev.heddle.harness.inject.command;

import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.error.HookError;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A sample of a workload's commands and probes, which is the same in every run. */
public final class WorkloadSample {
    private static final int DRAWS = 2_000;
    private static final int COMMANDS_PER_EXECUTION = 50;
    private static final double MAX_UNIQUE_SHARE = 0.01;

    private WorkloadSample() {}

    /** Returns the sample as strings. */
    public static List<String> of(Workload workload) {
        return IntStream.range(0, DRAWS).boxed().flatMap(draw -> Stream.concat(
                drawn(() -> workload.next(draw % COMMANDS_PER_EXECUTION, new Rng(draw))),
                drawn(() -> workload.probe(draw % COMMANDS_PER_EXECUTION)))).toList();
    }

    /**
     * Returns true if one more draw would hardly bring anything new. The share of the draws that are unique estimates
     * that chance (Good, 1953).
     */
    static boolean isExhaustive(int uniqueDraws, int draws) {
        return draws > 0 && uniqueDraws <= MAX_UNIQUE_SHARE * draws;
    }

    private static Stream<String> drawn(Supplier<Workload.Draw> command) {
        try {
            return Stream.ofNullable(command.get()).map(Workload.Draw::text);
        } catch (HookError e) {
            // The scenario may support fewer commands than the sample draws. If an execution draws this command, it
            // reports the error.
            return Stream.empty();
        }
    }
}
