package dev.heddle.runner.save;

import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.harness.search.FailingExecution;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps a search's failures on disk while it runs. */
public final class CounterexampleFiles {
    private final RunFiles files;
    private final String stem;
    private List<Saved> saved = List.of();

    /** @param schedule the file, or null if the schedule could only be printed */
    public record Saved(FailingExecution failing, @Nullable Path schedule) {}

    /** @param stem the beginning of the files' names */
    public CounterexampleFiles(RunFiles files, String stem) {
        this.stem = stem;
        this.files = files;
    }

    /** Updates the files to match the given failures: writes those that changed and deletes obsolete files. */
    public List<Saved> save(List<FailingExecution> failures) {
        List<Saved> now = new ArrayList<>();
        for (FailingExecution failing : failures) {
            int i = now.size();
            boolean known = i < saved.size() && saved.get(i).failing() == failing;
            now.add(known ? saved.get(i) : write(failing, RunFiles.name(stem, i, ".schedule")));
        }
        for (Saved old : saved.subList(Math.min(now.size(), saved.size()), saved.size())) {
            files.delete(old.schedule());
        }
        saved = List.copyOf(now);
        return saved;
    }

    private Saved write(FailingExecution failing, String name) {
        List<String> comments = new ArrayList<>(List.of(summary(failing), "execution " + failing.execution()));
        failing.outcome().defect().ifPresent(defect -> comments.add(defect.signature()));
        String text = ScheduleFormat.write(failing.schedule(), ScheduleOrigin.FOUND, comments);
        return new Saved(failing, files.saveSchedule(name, text));
    }

    private static String summary(FailingExecution failing) {
        if (failing.outcome() instanceof Outcome.Violated v) {
            return v.violation().invariant() + ": " + v.violation().detail();
        }
        return failing.outcome() instanceof Outcome.Faulty f
                ? "error in the scenario's own code: " + f.error().getMessage()
                : "unsupported: " + ((Outcome.Unsupported) failing.outcome()).uncontrolled().what();
    }
}
