package dev.heddle.runner.result;

import dev.heddle.harness.invariant.coverage.Caveats;
import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.runner.Replay;
import dev.heddle.runner.schedule.ScheduleFile;
import java.util.List;
import java.util.Optional;

/**
 * The details of a replay that was meant to show a schedule's recorded violation.
 *
 * @param expected the signature of the recorded violation, or an empty string
 * @param otherServers a note if the schedule was recorded with different server versions
 * @param explanation the headline and the steps of the violation; empty if it was not explained
 */
public record ReplaySummary(ScheduleOrigin origin, String expected, Progress progress, Caveats caveats,
        List<String> otherServers, List<String> explanation) {
    /**
     * The extent to which the first run has followed the schedule.
     *
     * @param length the length of the execution in words; empty if it hung
     * @param stop present if a strict replay could not go on
     * @param runsAgree false if a later run differed from the first
     */
    public record Progress(
            Optional<String> length, long deliveries, List<Skipped> skipped, Optional<Stop> stop, boolean runsAgree) {}

    /** An event that a lenient replay has left out. Its number and its line in the file are 1-based. */
    public record Skipped(int event, int line, String text) {}

    /** The event at which a strict replay has stopped, with its 1-based line in the file. */
    public record Stop(Divergence divergence, int line) {}

    /** Summarizes a replay that has not been explained yet. */
    public static ReplaySummary of(ScheduleFile saved, Replay.Result replay) {
        List<Skipped> skipped = replay.skippedEvents().stream()
                .map(event -> new Skipped(event, saved.line(event), saved.text(event))).toList();
        Optional<Stop> stop = Optional.empty();
        if (replay.outcome() instanceof Outcome.Diverged diverged) {
            stop = Optional.of(new Stop(diverged.divergence(), saved.line(diverged.divergence().event())));
        }
        Progress progress = new Progress(Optional.ofNullable(replay.executed()).map(Schedule::length),
                replay.deliveries(), skipped, stop, replay.differing() == 0);
        return new ReplaySummary(saved.origin(), saved.schedule().header().violation(), progress, replay.caveats(),
                replay.otherServers(), List.of());
    }

    public ReplaySummary explainedBy(List<String> lines) {
        return new ReplaySummary(origin, expected, progress, caveats, otherServers, lines);
    }
}
