package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.check.ScriptJudge;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.ScriptRunner;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.RequestCatalog;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.routine.TrialDurations;
import dev.heddle.harness.search.trial.TrialContext;
import dev.heddle.harness.world.SearchPosition;
import java.util.List;

/**
 * A run of all listed requests in their own order, without faults.
 *
 * @param outcome the outcome of the execution, without its findings
 * @param exchanges the requests in order; empty if the execution ended before the last
 */
public record SerialRun(Script script, Outcome outcome, List<Exchange> exchanges) {
    /** The pace for a service that needs time between two requests, to accept the second or to show the first. */
    static final int LAGGING_PACE_SECONDS = 10;

    /**
     * Runs the list of a judge's target. If a request fails, this is repeated later and more slowly,
     * as the service may not have been ready. The coordinator's last execution is that of the result.
     */
    public static SerialRun of(ScriptJudge judge, long seed) {
        Coordinator coordinator = judge.coordinator();
        List<ListedSend> sends = coordinator.target().workload().requestList().requests().stream()
                .map(request -> new ListedSend(request.receivers().get(0), request.name())).toList();
        Script prompt = Script.serial(sends, Script.Waits.SHORTEST);
        SerialRun first = of(judge, seed, prompt);
        RequestCatalog catalog = coordinator.target().workload().catalog();
        if (first.exchanges.stream().allMatch(exchange -> isAsIntended(exchange, coordinator, catalog))) {
            return first;
        }
        Script.Waits longer =
                prompt.waits().withStart((int) TrialDurations.LATE_START.toSeconds()).withPace(LAGGING_PACE_SECONDS);
        SerialRun patient = of(judge, seed, prompt.with(longer));
        return patient.successes() > first.successes() ? patient : of(judge, seed, prompt);
    }

    static SerialRun of(ScriptJudge judge, long seed, Script script) {
        ScriptRunner scripts = judge.scripts();
        Outcome outcome =
                TrialContext.orFaulty(() -> scripts.play(seed, script, StepListener.NONE, SearchPosition.FIRST));
        return new SerialRun(script, outcome, scripts.transcript().map(Transcript::setup).orElse(List.of()));
    }

    private static boolean isAsIntended(Exchange exchange, Coordinator coordinator, RequestCatalog catalog) {
        String kind =
                coordinator.target().workload().requestList().get(exchange.send().command()).kind();
        return exchange.succeeded() || catalog.declares(kind, exchange.status());
    }

    /** Returns the names of the GET requests that have written rows. */
    List<String> writingReads(RequestList list) {
        return exchanges.stream().filter(exchange -> list.get(exchange.send().command()).isRead())
                .filter(exchange -> exchange.details().calls().stream()
                        .anyMatch(call -> call.isOfRequest() && call.writesRows()))
                .map(exchange -> exchange.send().name()).toList();
    }

    long successes() {
        return exchanges.stream().filter(Exchange::succeeded).count();
    }
}
