package dev.heddle.runner.save;

import dev.heddle.harness.fuzz.Find;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.harness.strategy.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Keeps a search's finds on disk while it runs. */
public final class FindFiles {
    private final RunFiles files;
    private List<Saved> saved = List.of();

    /** @param schedule the file, or null if the schedule could only be printed */
    public record Saved(Find find, Path schedule) {}

    public FindFiles(RunFiles files) {
        this.files = files;
    }

    /** Updates the files to match the given finds: writes changed finds and deletes obsolete files. */
    public List<Saved> save(List<Find> finds) {
        List<Saved> now = new ArrayList<>();
        for (Find find : finds) {
            int i = now.size();
            boolean known = i < saved.size() && saved.get(i).find() == find;
            now.add(known ? saved.get(i) : write(find, RunFiles.name("found", i, ".schedule")));
        }
        for (Saved old : saved.subList(Math.min(now.size(), saved.size()), saved.size())) {
            files.delete(old.schedule());
        }
        saved = List.copyOf(now);
        return saved;
    }

    private Saved write(Find find, String name) {
        String text = ScheduleFormat.write(
                find.schedule(), ScheduleOrigin.FOUND, List.of(summary(find), "execution " + find.execution()));
        return new Saved(find, files.saveSchedule(name, text));
    }

    private static String summary(Find find) {
        if (find.outcome() instanceof Outcome.Violated v) {
            return v.violation().invariant() + ": " + v.violation().detail();
        }
        return find.outcome() instanceof Outcome.Faulty f
                ? "error in the scenario's own code: " + f.error().getMessage()
                : "rejected: " + ((Outcome.Rejected) find.outcome()).uncontrolled().what();
    }
}
