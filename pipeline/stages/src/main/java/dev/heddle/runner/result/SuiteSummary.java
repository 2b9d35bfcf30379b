package dev.heddle.runner.result;

import dev.heddle.harness.invariant.coverage.Caveats;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The result of existing tests.
 *
 * @param module a number that all shards of the same module have in common
 * @param pages empty if the run has no summary, or it could not be written
 */
public record SuiteSummary(int module, List<TestVerdict> verdicts, Caveats caveats, Optional<Pages> pages) {

    /** The summary for a browser, and for a pull request. */
    public record Pages(Path html, Path markdown) {}

    public SuiteSummary {
        verdicts = List.copyOf(verdicts);
        Objects.requireNonNull(caveats, "caveats");
    }

    /** Creates a result without caveats or pages. */
    public SuiteSummary(int module, List<TestVerdict> verdicts) {
        this(module, verdicts, new Caveats(Set.of()), Optional.empty());
    }

    /** Writes the pages, and returns this result with them. An error is only a note, as the verdict still stands. */
    public SuiteSummary savePages(Path out, Verdict verdict, Consumer<String> notes) {
        RunSummary summary = new RunSummary(verdicts, out);
        try {
            Pages saved = new Pages(
                    summary.writePage(verdict, caveats.bounds()), summary.writeMarkdown(verdict, caveats.bounds()));
            return new SuiteSummary(module, verdicts, caveats, Optional.of(saved));
        } catch (IOException e) {
            notes.accept("cannot write the summary: " + FileErrors.words(e));
            return this;
        }
    }
}
