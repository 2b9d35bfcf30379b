package dev.heddle.runner.result;

import dev.heddle.runner.Shard;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The result of a run. The ways in only present it; the runner has already judged it.
 *
 * @param cases a test case for each replayed schedule, and one for a scenario's search
 * @param search the details of a scenario's search, if it ran
 * @param suite the details of existing tests, if they ran
 */
public record RunResult(Verdict verdict, Shard shard, List<TestCase> cases, Optional<SearchSummary> search,
        Optional<SuiteSummary> suite) {

    public RunResult {
        Objects.requireNonNull(verdict, "verdict");
        Objects.requireNonNull(shard, "shard");
        cases = List.copyOf(cases);
    }

    /** Returns the result of a run that ended before it could judge anything, for example on bad input. */
    public static RunResult ofError(Status status, String message) {
        return new RunResult(new Verdict(status, message), Shard.WHOLE, List.of(), Optional.empty(), Optional.empty());
    }

    /** Returns the result of a scenario or of saved schedules, which is that of the worst case. */
    public static RunResult ofCases(Shard shard, List<TestCase> cases, Optional<SearchSummary> search) {
        Verdict worst = Verdict.worstOf(cases.stream().map(one -> one.result().verdict()).toList());
        return new RunResult(worst, shard, cases, search, Optional.empty());
    }

    public static RunResult ofSuite(Verdict verdict, Shard shard, SuiteSummary suite) {
        return new RunResult(verdict, shard, List.of(), Optional.empty(), Optional.of(suite));
    }

    /** Returns true for a result from {@link #ofError}. */
    public boolean isError() {
        return cases.isEmpty() && search.isEmpty() && suite.isEmpty();
    }

    public boolean isInterrupted() {
        return verdict.status() == Status.INTERRUPTED;
    }

    /** Returns true if all existing tests were skipped or filtered out, which is fine if another module has some. */
    public boolean checkedNoTest() {
        return verdict.equals(Verdict.NO_TEST_CHECKED);
    }

    /** Returns this result with short paths for the pages of its cases, as their other lines have. */
    public RunResult withCasesRelativeTo(Path directory) {
        return new RunResult(
                verdict, shard, cases.stream().map(one -> one.relativeTo(directory)).toList(), search, suite);
    }

    /** Returns the cases of saved schedules. */
    public List<TestCase> replays() {
        return cases.stream().filter(one -> one.schedule().isPresent()).toList();
    }

    /** Returns the counts of a run of existing tests, in one line. */
    public String testCounts() {
        List<TestVerdict> tests = suite.orElseThrow().verdicts();
        String counts = new RunSummary(tests, Path.of("")).summary();
        if (isInterrupted()) {
            return "interrupted; so far " + counts;
        }
        return tests.isEmpty() && shard.isShard() ? "there are no tests in this shard" : counts;
    }

    /** Returns the {@link #testCounts}, followed by the reason why the run did not pass if they do not show it. */
    public String testConclusion() {
        boolean explained = isInterrupted() || verdict.reason().isEmpty();
        return explained ? testCounts() : testCounts() + "; " + verdict.reason();
    }
}
