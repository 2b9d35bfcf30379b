package dev.heddle.runner.result;

import dev.heddle.harness.search.ScheduleNeeds;
import dev.heddle.minimizer.Minimized;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The result of an attempt to minimize a failure. */
public sealed interface MinimizerSummary {

    /** Returns the schedules that the attempt has saved. */
    Stream<Path> files();

    /** @param others the other violations that occurred on the way */
    record Reduced(Variant shortest, SavedSchedule.Counts start, Effort effort,
            List<Variant> others) implements MinimizerSummary {

        @Override
        public Stream<Path> files() {
            return Stream.concat(Stream.of(shortest), others.stream()).flatMap(one -> one.schedule.file().stream());
        }
    }

    /** @param best the shortest schedule before the minimizer gave up */
    record Abandoned(String reason, Optional<Problem.Unsupported> cause,
            Optional<Path> best) implements MinimizerSummary {

        @Override
        public Stream<Path> files() {
            return best.stream();
        }
    }

    /** A schedule with its violation. */
    record Variant(SavedSchedule schedule, Problem.Violated violation, ScheduleNeeds needs) {}

    /** The work of the minimizer; {@link Minimized} describes the components. */
    record Effort(long replays, long nanos, boolean oneMinimal, Minimized.Ending ending) {

        public static Effort of(Minimized minimized) {
            return new Effort(minimized.replays(), minimized.nanos(), minimized.oneMinimal(), minimized.ending());
        }

        /** Returns a note in parentheses if minimization ended early, or an empty string otherwise. */
        public String earlyEnd() {
            return switch (ending) {
                case DONE -> "";
                case TIME -> " (time limit reached)";
                case STEPS -> " (step limit reached)";
                case STOPPED -> " (interrupted)";
            };
        }
    }
}
