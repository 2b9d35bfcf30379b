package dev.heddle.runner.search;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.support.file.InputText;
import dev.heddle.minimizer.Minimized;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.minimize.Minimization;
import dev.heddle.runner.result.MinimizerSummary;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.schedule.ScheduleFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the finished minimizations among a run's results. Checkpoints before version 3 do not have them. */
final class EarlierMinimizations {
    private static final String INTERRUPTED = "{\"outcome\":\"interrupted\"";
    /** The results do not say how much work each minimization took, or whether it reached a minimum. */
    private static final MinimizerSummary.Effort UNKNOWN_EFFORT =
            new MinimizerSummary.Effort(0, 0, false, Minimized.Ending.DONE);

    /** A schedule that the search has found, and the result of minimizing it. */
    record Pair(Schedule found, Minimization.Finished finished) {}

    private EarlierMinimizations() {}

    static List<Pair> in(Path run) throws IOException {
        if (hasOtherViolations(run)) {
            // Only the minimizer finds these again, and their files do not say which failure led to them.
            return List.of();
        }
        List<Integer> finished = new ArrayList<>();
        for (int i = 0; Files.exists(file(run, "found", i, ".schedule")); i++) {
            // The schedule is saved while it shrinks, but the trace only at the end.
            if (Files.exists(file(run, "minimized", i, ".trace"))) {
                finished.add(i);
            }
        }
        if (!finished.isEmpty() && wasInterrupted(run)) {
            finished.removeLast();
        }
        List<Pair> pairs = new ArrayList<>();
        for (int i : finished) {
            try {
                Schedule shortest = read(file(run, "minimized", i, ".schedule"));
                pairs.add(new Pair(read(file(run, "found", i, ".schedule")),
                        new Minimization.Finished(shortest, UNKNOWN_EFFORT)));
            } catch (UsageException movedOrEdited) {
                // The checkpoint has the failure, which is then minimized again.
            }
        }
        return pairs;
    }

    private static boolean hasOtherViolations(Path run) throws IOException {
        try (Stream<Path> files = Files.list(run)) {
            return files.anyMatch(file -> file.getFileName().toString().matches("other(-[0-9]+)?\\.schedule"));
        }
    }

    private static Schedule read(Path file) {
        return ScheduleFile.read(file.toString()).schedule();
    }

    private static boolean wasInterrupted(Path run) throws IOException {
        Path summary = run.resolve(RunSummary.JSON);
        return Files.exists(summary) && InputText.beginning(summary, INTERRUPTED.length()).equals(INTERRUPTED);
    }

    private static Path file(Path run, String stem, int index, String suffix) {
        return run.resolve(RunFiles.name(stem, index, suffix));
    }
}
