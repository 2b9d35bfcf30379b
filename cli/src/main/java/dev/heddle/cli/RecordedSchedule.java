package dev.heddle.cli;

import dev.heddle.cli.option.CheckOptions;
import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.cli.report.ReplayVerdict;
import dev.heddle.runner.RecordedReplay;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.schedule.ScheduleFile;
import java.nio.file.Path;

/** A saved schedule that is replayed and recorded, to be shown or exported. */
record RecordedSchedule(ScheduleFile source, ResolvedTarget target) implements AutoCloseable {
    static RecordedSchedule open(Environment environment, String file, ClassPathOption classPath, CheckOptions checks) {
        ScheduleFile source = checks.in(ScheduleFile.read(file));
        if (source.schedule().events().isEmpty()) {
            throw new UsageException(file + ": the schedule has no events; name one that 'fuzz' has saved");
        }
        try {
            return new RecordedSchedule(source, environment.open(source.schedule().header(), classPath));
        } catch (UsageException e) {
            throw e.about(file);
        }
    }

    /** Returns the file name without its extension. */
    String name() {
        return Path.of(source.name()).getFileName().toString().replaceFirst("\\.schedule$", "");
    }

    /** Replays the schedule. Throws a {@link UsageException} for an unknown node or command. */
    RecordedReplay replay() {
        return source.followed(() -> RecordedReplay.of(name(), source.schedule(), target));
    }

    /** Compares the outcome of a replay with the recorded violation. */
    ReplayVerdict verdict(RecordedReplay replay) {
        return ReplayVerdict.of(source, replay.result());
    }

    @Override
    public void close() {
        target.close();
    }
}
