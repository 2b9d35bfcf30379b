package dev.heddle.harness.search.serial;

import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.RequestCatalog;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.inject.script.ListedSend;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.SelfCheckRunner;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.script.Routine;
import dev.heddle.harness.run.script.ScriptPlayer;
import dev.heddle.harness.search.sweep.Matrix;
import dev.heddle.harness.search.sweep.SweepContext;
import dev.heddle.harness.support.random.NodeRandom;
import dev.heddle.harness.world.error.HookError;
import java.util.function.Function;
import java.util.function.Supplier;

/** The scenario whose list one worker checks, and the search that receives the results. */
record ListContext(SweepContext sweep, ListSweep.Observer listener) {
    Coordinator coordinator() {
        return sweep.coordinator();
    }

    SelfCheckRunner checks() {
        return coordinator().selfChecks();
    }

    /** Returns the seed of all executions, which therefore begin alike. */
    long seed() {
        return NodeRandom.seedOfExecution(sweep.seed(), 0);
    }

    RequestList list() {
        return sweep.settings().workload().requestList();
    }

    RequestCatalog catalog() {
        return sweep.settings().workload().catalog();
    }

    ListedRequest request(ListedSend send) {
        return list().get(send.command());
    }

    boolean isLogin(ListedRequest request) {
        return list().requests().stream().anyMatch(other -> other.links().logins().contains(request.name()));
    }

    Outcome play(Script script) {
        return orMistake(() -> checks().play(seed(), script, StepListener.NONE));
    }

    Outcome runWithoutSchedule(Function<ScriptPlayer, Routine> program) {
        return orMistake(() -> checks().runWithoutSchedule(seed(), program));
    }

    private static Outcome orMistake(Supplier<Outcome> execution) {
        try {
            return execution.get();
        } catch (HookError error) {
            return new Outcome.Faulty(error);
        }
    }

    /** Reports the last execution unless it has passed, and returns true if it has. */
    boolean concludeExecution(long batch, Outcome outcome, String trial) {
        if (!(outcome instanceof Outcome.Passed)) {
            listener.capture(batch, outcome, trial).report();
        }
        return outcome instanceof Outcome.Passed;
    }

    /** Reports the server errors and the recurring exceptions of the last execution. */
    void reportHealth(long batch, String trial) {
        listener.passed(batch, trial);
    }

    void remark(Remark remark) {
        coordinator().world().port().remark(remark);
    }

    /** Records that the serial runs are no specification for a subject, or for anything if the subject is empty. */
    void cannotCompare(String subject, String reason) {
        remark(new Remark(Remark.Topic.NOT_COMPARABLE, subject, reason));
        publish(Matrix.EMPTY);
    }

    /** Hands the search some cells, and the remarks so far. */
    void publish(Matrix cells) {
        listener.executed(cells);
    }

    /** Drops the remarks that the system has made since they were last published. */
    void discardRemarks() {
        coordinator().world().port().takeRemarks();
    }
}
