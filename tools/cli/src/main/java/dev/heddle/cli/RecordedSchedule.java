package dev.heddle.cli;

import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.cli.report.JsonParts;
import dev.heddle.cli.report.ReplayVerdict;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.report.json.Json;
import dev.heddle.report.page.RecordedExecution;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.explain.RecordedReplay;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.schedule.ScheduleFile;
import java.nio.file.Path;

/** A saved schedule that was replayed and recorded, to be shown or exported. */
record RecordedSchedule(RecordedExecution execution, ReplayVerdict verdict) {
    /** Replays a schedule. The execution is named after the file, without its extension. */
    static RecordedSchedule of(Environment environment, ScheduleFile source, ClassPathOption classPath) {
        if (source.schedule().events().isEmpty()) {
            throw new UsageException(source.name() + ": the schedule has no events; name one that 'fuzz' has saved");
        }
        String name = Path.of(source.name()).getFileName().toString().replaceFirst("\\.schedule$", "");
        try (ResolvedTarget target = environment.open(source.schedule().header(), classPath)) {
            environment.status().begins("replaying " + name);
            RecordedReplay replay = source.followed(() -> RecordedReplay.of(name, source.schedule(), target, null));
            return new RecordedSchedule(replay.execution(), ReplayVerdict.of(source, replay.result()));
        } catch (UsageException e) {
            throw e.about(source.name());
        }
    }

    /** Returns true if the replay completed, with or without a violation. */
    boolean followed() {
        Outcome outcome = verdict.result().outcome();
        return outcome instanceof Outcome.Violated || outcome instanceof Outcome.Passed;
    }

    /** Returns the exit code. Showing a violation is a success. */
    int exit() {
        return verdict.exit() == ExitCode.VIOLATION ? ExitCode.OK : verdict.exit();
    }

    Json json() {
        return JsonParts.result(verdict.outcome(), exit(), verdict.message()).put("schedule", verdict.file());
    }
}
