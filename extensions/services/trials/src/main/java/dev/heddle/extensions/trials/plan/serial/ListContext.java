package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.check.ScriptJudge;
import dev.heddle.extensions.trials.compare.Comparison;
import dev.heddle.extensions.trials.play.ScriptPlayer;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.check.Health;
import dev.heddle.harness.run.routine.Routine;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import dev.heddle.harness.search.trial.Reporter;
import dev.heddle.harness.search.trial.TrialContext;
import java.util.function.Function;

/** The scenario whose list one worker checks. */
record ListContext(TrialContext trials) {
    ScriptJudge judge() {
        return trials.coordinator().judge(ScriptJudge.class);
    }

    /** Returns the checks of the last execution that are not about the outcome of its requests. */
    Health health() {
        return judge().health();
    }

    Reporter reporter() {
        return trials.reporter();
    }

    RequestList list() {
        return trials.settings().workload().requestList();
    }

    ListedRequest request(ListedSend send) {
        return list().get(send.command());
    }

    /** Runs a script from a fresh start. */
    Outcome play(Script script) {
        return TrialContext.orFaulty(() -> judge().scripts().play(trials.executionSeed(), script, StepListener.NONE));
    }

    /** Returns the transcript of the script that has just been played. */
    Transcript transcript() {
        return judge().scripts().transcript().orElse(Transcript.UNFINISHED);
    }

    Outcome runWithoutSchedule(Function<ScriptPlayer, Routine> program) {
        return TrialContext.orFaulty(() -> judge().scripts().runWithoutSchedule(trials.executionSeed(), program));
    }

    /** Records that the serial runs are no specification for a claim. */
    void cannotCompare(Claim claim, String reason) {
        reporter().record(Ledger.of(claim, LedgerEntry.obstructedBy(reason)));
    }

    void recordLeniencies(Comparison comparison) {
        reporter().record(Ledger.ofLeniencies(comparison.leniencies()));
    }

    /** Drops the remarks that the system has made since its evidence was last kept. */
    void discardRemarks() {
        trials.world().port().takeRemarks();
    }
}
