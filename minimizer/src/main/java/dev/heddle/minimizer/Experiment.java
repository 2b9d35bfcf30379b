package dev.heddle.minimizer;

import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A runner that replays candidates. Only the thread that created an experiment uses it. */
public interface Experiment extends AutoCloseable {
    /**
     * Replays a candidate leniently up to the first violation.
     *
     * @return the execution, or null if it shows no violation or cannot be run
     * @throws UncontrolledException if the target's behavior is uncontrolled
     */
    @Nullable
    Execution run(Candidate candidate);

    /** Returns the scripts that lack one part of a {@linkplain Schedule#isScript script}. */
    default List<Schedule> smaller(Schedule script) {
        return List.of();
    }

    /** Returns the error in the scenario's own code that has kept the last candidate from being judged, if any. */
    default Optional<HookError> hookError() {
        return Optional.empty();
    }

    /** Returns the {@link Matching} modes that need no replay: they give the same result for the last candidate. */
    default List<Matching> equivalentMatchings() {
        return List.of();
    }

    /** Returns the number of steps in the last execution. */
    default long steps() {
        return 0;
    }

    /** Returns the number of steps of the last candidate if it passed, and not just by ending early; otherwise 0. */
    default long passingSteps() {
        return 0;
    }

    /**
     * Runs a new random execution, as the fuzzer does, up to the first violation.
     *
     * @param header the target, and the seed of all random choices
     * @param number the execution's index for that seed
     * @return the execution, or null if there was no violation
     * @throws UncontrolledException if the target's behavior is uncontrolled
     */
    default @Nullable Execution runRandom(Header header, long number) {
        return null;
    }

    @Override
    void close();
}
