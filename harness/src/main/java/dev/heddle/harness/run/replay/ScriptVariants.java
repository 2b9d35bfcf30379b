package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.script.HoldPoint;
import dev.heddle.harness.inject.script.Perturbation;
import dev.heddle.harness.inject.script.Perturbation.FailedCall;
import dev.heddle.harness.inject.script.Perturbation.Overlap;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.check.Checker;
import dev.heddle.harness.run.script.Exchange;
import dev.heddle.harness.run.script.Transcript;
import dev.heddle.harness.schedule.Schedule;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The variants of a script that hold its request, or make it fail, at each of the points that the request has now. A
 * fix often removes the call that a script names, and may only move the bug. So a script passes only if they all do.
 */
record ScriptVariants(Checker checker, Schedule schedule) {
    private static final int MAX_VARIANTS = 12;

    /** Returns true if the replay that has just ended has not met the point or the call of its script. */
    static boolean wasMissed(Checker checker) {
        return checker.scripts().transcript().filter(run -> run.progress() == Transcript.Progress.MISSED).isPresent();
    }

    /** Returns the first variant with a violation, or else one that passes, or else the script itself. */
    Schedule mostTelling() {
        Schedule chosen = schedule;
        for (Perturbation variant : variants()) {
            Schedule moved = new Schedule(schedule.header(), Checker.scriptOf(schedule).with(variant).events());
            Outcome outcome = checker.replay(moved, world -> null, StepListener.NONE);
            if (outcome instanceof Outcome.Violated) {
                return moved;
            }
            if (outcome instanceof Outcome.Passed) {
                chosen = moved;
            }
        }
        return chosen;
    }

    private List<Perturbation> variants() {
        Exchange.Details request = checker.scripts().transcript().orElseThrow().compared().get(0).details();
        Perturbation original = Checker.scriptOf(schedule).perturbation();
        if (original instanceof Overlap overlap) {
            Stream<Optional<HoldPoint>> holds = request.points().stream().limit(MAX_VARIANTS).map(Optional::of);
            return Stream.concat(holds, Stream.of(Optional.<HoldPoint>empty())).<Perturbation>map(overlap::holding)
                    .toList();
        }
        FailedCall failed = (FailedCall) original;
        return request.calls().stream()
                .filter(call -> call.isOfRequest() && call.movesFor(failed.fault()).contains(failed.move()))
                .limit(MAX_VARIANTS)
                .<Perturbation>map(call -> new FailedCall(failed.send(), failed.fault(), failed.move(), call.id()))
                .toList();
    }
}
