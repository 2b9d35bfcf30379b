package dev.heddle.runner.result;

import dev.heddle.runner.Shard;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.Verdict;
import java.util.List;

/**
 * The settings that decide whether existing tests pass.
 *
 * @param shard the part of the run that is judged
 * @param acceptSetting the way in which this user can accept unsupported tests
 */
public record TestPolicy(Shard shard, boolean acceptsUnsupported, boolean failsOnWarnings, String acceptSetting) {
    public static final String ON_COMMAND_LINE = "--accept-unsupported";
    public static final String IN_PLUGIN = "-Dheddle.acceptUnsupported";
    public static final String IN_TEST_JVM = "-Dheddle.acceptUnsupported=true or HEDDLE_ACCEPTUNSUPPORTED=true";

    /** Returns a test's verdict under these settings. */
    public TestVerdict apply(TestVerdict test) {
        return test.accepting(acceptsUnsupported).weighingQuestions(failsOnWarnings);
    }

    /** Judges tests to which these settings have been applied. */
    public Verdict judge(List<TestVerdict> tests) {
        return Verdict.ofTests(tests, shard.isShard(), acceptSetting);
    }
}
