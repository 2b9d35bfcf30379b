package dev.heddle.runner;

import dev.heddle.harness.failure.HookError;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.ExecutionRecord;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.minimizer.explanation.Story;
import java.nio.file.Files;
import java.nio.file.Path;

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
        Story story = control.stopRequested()
                ? Story.untold(violation, "the run was interrupted")
                : target.story(schedule, violation);
        listener.explained(story);
        return story;
    }

    private void saveHashes(Path file, Schedule schedule, RunFiles files, ResolvedTarget target) {
        try {
            ExecutionRecord execution = Replay.recording(schedule)
                    .run(target.ofSize(schedule.header().nodes()), target.invariants())
                    .record();
            if (execution != null) {
                files.save(SecondHashes.beside(file).getFileName().toString(), SecondHashes.of(schedule, execution));
            }
        } catch (Exception | HookError e) {
            listener.note("the hashes of " + file + " could not be generated: " + e);
        }
    }

    /** A saved schedule with the result of its replay. */
    record Verified(Path file, Verification result) {}
}
