package dev.heddle.runner.result;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.runner.Verification;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A schedule that a run has saved.
 *
 * @param file empty if the schedule could only be printed
 */
public record SavedSchedule(Optional<Path> file, Counts size, Verification verification) {

    /** The size of a {@link Schedule}, whose methods describe the components. */
    public record Counts(int events, int deliveries, int externals, int nodes, String length) {

        public static Counts of(Schedule schedule) {
            return new Counts(schedule.events().size(), schedule.deliveries(), schedule.externals(),
                    schedule.header().nodes(), schedule.length());
        }
    }

    /** @param file null if the schedule could only be printed */
    public static SavedSchedule of(@Nullable Path file, Schedule schedule, Verification verification) {
        return new SavedSchedule(Optional.ofNullable(file), Counts.of(schedule), verification);
    }

    /** Returns true if the schedule is on disk, and did not fail verification. */
    public boolean replayable() {
        return file.isPresent() && !verification.contradictsFailure();
    }
}
