package dev.heddle.runner;

import dev.heddle.harness.failure.HookError;
import dev.heddle.harness.fuzz.HangGuard;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.ExecutionRecord;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.minimizer.explanation.Story;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;

/** The caller's callbacks for reporting progress, stopping a run and verifying schedules. */
public record RunContext(RunListener listener, RunControl control, Verifier verifier) {
    /** Verifies a saved schedule. Renames the file and its hashes if the replay does not show the violation. */
    Verified verify(Path file, Schedule schedule, String nameIfFailed, RunFiles files, ResolvedTarget target) {
        listener.begins("replaying " + file.getFileName());
        if (schedule.header().timing().simulated()) {
            saveHashes(file, schedule, files, target);
        }
        Verification result = control.stopRequested() ? Verification.NONE : verifier.verify(file, schedule);
        if (!result.failed() || control.stopRequested()) {
            return new Verified(file, result.failed() ? Verification.NONE : result);
        }
        Path renamed = files.rename(file, nameIfFailed);
        if (Files.exists(SecondHashes.beside(file))) {
            files.rename(SecondHashes.beside(file), SecondHashes.beside(renamed).getFileName().toString());
        }
        return new Verified(renamed, result.renamed(file.toString(), renamed.toString()));
    }

    /** Explains a violation, and tells the listener at once. */
    Story explain(Schedule schedule, Violation violation, ResolvedTarget target) {
        Story story = unlessStopped(() -> target.story(schedule, violation))
                .orElseGet(() -> Story.untold(violation, "the run was interrupted"));
        listener.explained(story);
        return story;
    }

    /**
     * Runs work that a find can do without, and abandons it if the run is stopped. A replay cannot be interrupted, and
     * may take longer than the process has left to report the find.
     */
    <T> Optional<T> unlessStopped(Callable<T> work) {
        try {
            return control.stopRequested() ? Optional.empty()
                    : Optional.ofNullable(HangGuard.call(work, List.of(), control::stopRequested));
        } catch (CancellationException stopped) {
            return Optional.empty();
        }
    }

    private void saveHashes(Path file, Schedule schedule, RunFiles files, ResolvedTarget target) {
        try {
            unlessStopped(() -> {
                ExecutionRecord execution = Replay.recording(schedule)
                        .run(target.ofSize(schedule.header().nodes()), target.invariants())
                        .record();
                return execution == null ? null : SecondHashes.of(schedule, execution);
            }).ifPresent(hashes -> files.save(SecondHashes.beside(file).getFileName().toString(), hashes));
        } catch (Exception | HookError e) {
            listener.note("the hashes of " + file + " could not be generated: " + e);
        }
    }

    /** A saved schedule with the result of its replay. */
    record Verified(Path file, Verification result) {}
}
