package dev.heddle.runner.verify;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.runner.Recordings;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.Verification;
import dev.heddle.runner.save.RunFiles;
import java.nio.file.Files;
import java.nio.file.Path;

/** A verifier for a scenario's saved schedules. */
public record ReplayCheck(RunContext context, Recordings recordings, RunFiles files) {
    /** Verifies a saved schedule. Renames the file and its hashes if the replay does not reproduce the violation. */
    public Verified verify(Path file, Schedule schedule, String nameIfFailed) {
        context.listener().begins("replaying " + file.getFileName());
        boolean annotated = schedule.header().timing().simulated() && recordings.isAnnotated(schedule);
        if (schedule.header().timing().simulated()) {
            saveHashes(file, schedule);
        }
        Verification result =
                context.control().stopRequested() ? Verification.NONE : context.verifier().verify(file, schedule);
        if (!result.failed() || context.control().stopRequested()) {
            return new Verified(file, result.failed() ? Verification.NONE : result);
        } else if (annotated && result.status() == Verification.Status.DIVERGED) {
            // Taking notes calls the application's code, such as toString, which may have changed the hashes.
            recordings.discard(schedule);
            return verify(file, schedule, nameIfFailed);
        }
        Path renamed = files.rename(file, nameIfFailed);
        if (Files.exists(SecondHashes.beside(file))) {
            files.rename(SecondHashes.beside(file), SecondHashes.beside(renamed).getFileName().toString());
        }
        String output = result.output().replace(file.toString(), renamed.toString());
        return new Verified(renamed, new Verification(result.status(), output));
    }

    private void saveHashes(Path file, Schedule schedule) {
        files.saveOptional(SecondHashes.beside(file).getFileName().toString(), () -> context
                .unlessStopped(() -> SecondHashes.of(schedule, recordings.of(schedule).steps())));
    }

    /** A saved schedule with the result of its replay. */
    public record Verified(Path file, Verification result) {}
}
