package dev.heddle.harness.search.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.TrialStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The rule for sharing a start, with trials that are letters. An upper-case letter is the repetition of a trial. */
class BatchRunnerTest {
    private static final Outcome VIOLATED = new Outcome.Violated(Violation.of("kept", List.of(), "it is lost"));

    private final RecordingReporter reporter = new RecordingReporter();
    /** The trials of each execution. */
    private final List<String> executions = new ArrayList<>();

    private final Map<String, Sharing> sharings = new HashMap<>();
    private final Map<String, List<String>> followUps = new HashMap<>();
    /** The trials that miss unless they are the first in their execution. */
    private String missAfterOthers = "";
    /** The trials that together make an execution fail at its end. */
    private String failTogether = "?";

    private boolean hasEnded;

    private final class LetterPlayer implements TrialPlayer<String> {
        @Override
        public Sharing sharingOf(String trial) {
            return sharings.getOrDefault(trial, new Sharing(Sharing.Position.ANYWHERE, 0, false));
        }

        @Override
        public void batchEnded(List<String> discoveries) {
            hasEnded = true;
        }

        @Override
        public Suspects<String> play(String first, TrialQueue<String> queue) {
            List<String> trials = new ArrayList<>(List.of(first));
            // A repetition is careful, and so has no followers.
            Predicate<String> canFollow = trial -> !isRepetition(first) && !isRepetition(trial);
            for (Optional<String> next = queue.peek(canFollow); next.isPresent(); next = queue.peek(canFollow)) {
                queue.remove(next.get());
                trials.add(next.get());
            }
            String letters = String.join("", trials);
            executions.add(letters);
            boolean fails =
                    failTogether.chars().allMatch(letter -> letters.toLowerCase(Locale.ROOT).indexOf(letter) >= 0);
            List<Attempt<String>> attempts = trials.stream().map(trial -> attempt(trial, trials, fails)).toList();
            if (fails) {
                return new Suspects<>(attempts, Optional.of(reporter.hold(VIOLATED, letters)));
            }
            attempts.forEach(queue::complete);
            return Suspects.none();
        }

        private static boolean isRepetition(String trial) {
            return Character.isUpperCase(trial.charAt(0));
        }

        private Attempt<String> attempt(String trial, List<String> execution, boolean fails) {
            boolean misses = missAfterOthers.contains(trial) && execution.indexOf(trial) > 0;
            TrialStatus ifHealthy = misses ? TrialStatus.NOT_REACHED : TrialStatus.PASSED;
            TrialStatus status = fails ? TrialStatus.FAILED : ifHealthy;
            Attempt<String> attempt = Attempt.of(trial, status).followedBy(followUps.getOrDefault(trial, List.of()))
                    .recording(Ledger.of(new Claim.Served(trial.toLowerCase(Locale.ROOT)), status));
            return execution.size() == 1 ? attempt : attempt.repeatableAs(trial.toUpperCase(Locale.ROOT));
        }
    }

    private void run(String... trials) {
        BatchRunner.run(new LetterPlayer(), List.of(trials), reporter);
    }

    private TrialStatus statusOf(String trial) {
        return Ledger.sum(reporter.recorded).entry(new Claim.Served(trial)).status();
    }

    @Test
    void trialsThatPassShareOneStart() {
        run("a", "b", "c");
        assertEquals(List.of("abc"), executions);
        assertEquals(TrialStatus.PASSED, statusOf("c"));
        assertTrue(hasEnded);
    }

    @Test
    void aTrialThatNeedsAFreshStartLeadsTheOthers() {
        sharings.put("b", new Sharing(Sharing.Position.FIRST, 0, false));
        sharings.put("c", new Sharing(Sharing.Position.FIRST, 0, false));
        run("a", "b", "c");
        assertEquals(List.of("ba", "c"), executions);
    }

    @Test
    void lowerTiersComeFirstAndTrialsThatDisturbNodesLast() {
        sharings.put("a", new Sharing(Sharing.Position.ANYWHERE, 1, false));
        sharings.put("b", new Sharing(Sharing.Position.ANYWHERE, 0, true));
        run("a", "b", "c");
        assertEquals(List.of("cba"), executions);
    }

    @Test
    void anythingButAPassIsRepeatedFromAFreshStart() {
        missAfterOthers = "b";
        run("a", "b", "c");
        assertEquals(List.of("abc", "B"), executions);
        assertEquals(TrialStatus.PASSED, statusOf("b"));
    }

    @Test
    void aFailureIsTracedToItsTrialAndTheOthersStillRun() {
        failTogether = "c";
        sharings.put("C", new Sharing(Sharing.Position.ANYWHERE, 1, false));
        run("a", "b", "c");
        assertEquals(List.of("abc", "C", "ab"), executions);
        assertEquals(List.of(List.of("C"), List.of("abc")), List.of(reporter.reported, reporter.dismissed));
        assertEquals(List.of(TrialStatus.PASSED, TrialStatus.FAILED), List.of(statusOf("a"), statusOf("c")));
    }

    @Test
    void aFailureThatNeedsSeveralTrialsIsReportedAsItIs() {
        failTogether = "ab";
        run("a", "b");
        assertEquals(List.of("ab", "B", "A"), executions);
        assertEquals(List.of("ab"), reporter.reported);
    }

    @Test
    void followUpsRunInTheSameBatch() {
        followUps.put("a", List.of("x", "y"));
        run("a");
        assertEquals(List.of("a", "xy"), executions);
    }

    @Test
    void aBatchThatTheSearchNoLongerNeedsHasNotEnded() {
        reporter.wantsMore = false;
        run("a");
        assertEquals(List.of(), executions);
        assertFalse(hasEnded);
    }
}
