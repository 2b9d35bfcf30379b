package dev.heddle.runner.verdict;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.support.text.InertText;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.runner.obligation.Assessment;
import dev.heddle.runner.obligation.ObligationType;
import dev.heddle.runner.obligation.SearchEvidence;
import dev.heddle.runner.obligation.Waivers;
import dev.heddle.runner.process.ExitCode;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The decision about a run. The absence of failures is not enough for a pass: the run must also meet its obligations.
 * Every entry point gets its exit code, or the result of its build, from here.
 *
 * @param reason one sentence that says why the run did not pass and what to do; empty for a pass, and for a failure
 *     that is reported separately
 */
public record Verdict(Status status, String reason) {
    public static final Verdict PASS = new Verdict(Status.PASSED, "");
    public static final Verdict INTERRUPTED = new Verdict(Status.INTERRUPTED, "the run was interrupted");
    public static final Verdict NO_TEST_CHECKED = inconclusive("no test was checked: none were found, or all were"
            + " skipped or unsupported; select or enable a test that Heddle can run");

    public Verdict {
        Objects.requireNonNull(status, "status");
        // Build tools log the reason as it is, and it may quote any input.
        reason = InertText.of(reason);
    }

    /** Evaluates a search that found no failure. */
    public static Verdict ofSearch(SearchEvidence search) {
        List<Assessment> unmet = search.unmet();
        return unmet.isEmpty() ? PASS : inconclusive(unmet.get(0).reason());
    }

    /**
     * Evaluates a replay that showed no violation, based on its execution's remarks. It is enough that one node came
     * up, because the schedule may keep the others down, or end before they start.
     */
    public static Verdict ofReplay(Collection<Remark> remarks, Waivers waivers) {
        Optional<Remark> failedStart = failedStart(remarks, waivers);
        if (failedStart.isPresent()) {
            return inconclusive(failedStart.get().subject() + " did not come up: " + failedStart.get().text());
        }
        List<String> overloads = Remark.Topic.OVERLOADED.textsIn(remarks);
        if (!overloads.isEmpty() && !waivers.cover(ObligationType.SUSTAINED, "")) {
            return inconclusive(overloads.get(0));
        }
        for (String property : Remark.Topic.UNDECIDED.textsIn(remarks)) {
            if (!waivers.cover(ObligationType.DECIDED, property)) {
                return inconclusive(whyUndecided(property, remarks));
            }
        }
        return PASS;
    }

    /** Returns a failed start that is not waived, unless some process has come up. */
    private static Optional<Remark> failedStart(Collection<Remark> remarks, Waivers waivers) {
        if (!Remark.Topic.CAME_UP.textsIn(remarks).isEmpty()) {
            return Optional.empty();
        }
        return remarks.stream().filter(remark -> remark.topic() == Remark.Topic.NOT_UP)
                .filter(remark -> !waivers.cover(ObligationType.STARTED, remark.subject())).sorted().findFirst();
    }

    private static String whyUndecided(String id, Collection<Remark> remarks) {
        return remarks.stream().filter(remark -> remark.topic() == Remark.Topic.OBSTACLE && remark.subject().equals(id))
                .map(obstacle -> id + " is undecided, because " + obstacle.text()).findFirst()
                .orElse(id + " is undecided; look for a livelock, or for a handler that hangs");
    }

    /**
     * Evaluates a run of existing tests.
     *
     * @param shard true for one of several shards of a run, which may be empty; the merged result is evaluated again
     * @param setting the option or property that accepts unsupported tests
     */
    public static Verdict ofTests(List<TestVerdict> tests, boolean shard, String setting) {
        long unsupported = tests.stream().filter(test -> test.status() == Status.UNSUPPORTED).count();
        boolean checked = tests.stream().anyMatch(test -> test.hasPassed() || test.status() == Status.KNOWN);
        if (tests.stream().anyMatch(TestVerdict::isFailure)) {
            return new Verdict(Status.FAILED, "");
        }
        if (unsupported > 0) {
            return new Verdict(Status.UNSUPPORTED, Quantity.of(unsupported, "test is", "tests are")
                    + " unsupported and therefore not checked; " + howToAccept(setting));
        }
        long questions = TestVerdict.countQuestions(tests);
        if (questions > 0) {
            return inconclusive(Quantity.of(questions, "question is", "questions are")
                    + " open: a correct test might do this, so fix it or accept it");
        }
        long inconclusive = tests.stream().filter(test -> test.status() == Status.INCONCLUSIVE).count();
        if (inconclusive > 0) {
            return inconclusive(Quantity.of(inconclusive, "test is", "tests are") + " inconclusive, so races may have"
                    + " been missed; follow the advice for each");
        }
        return checked || shard ? PASS : NO_TEST_CHECKED;
    }

    /** Returns the verdict of a run that found no failure, but has not met an obligation. */
    public static Verdict inconclusive(String reason) {
        return new Verdict(Status.INCONCLUSIVE, reason);
    }

    /** Returns the verdict whose exit code takes precedence, or a pass if there are none. */
    public static Verdict worstOf(List<Verdict> verdicts) {
        return verdicts.stream().min(Comparator.comparingInt(verdict -> ExitCode.rank(verdict.exit()))).orElse(PASS);
    }

    /** Returns the advice for an unsupported test. */
    public static String howToAccept(String setting) {
        return "to accept unsupported tests, use " + setting;
    }

    /** Returns the {@link ExitCode}. */
    public int exit() {
        return status.exit();
    }

    public boolean passed() {
        return !status.failsBuild();
    }
}
