package dev.heddle.harness.search.serial;

import dev.heddle.harness.inject.command.RequestCatalog;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.inject.script.ListedSend;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.SelfCheckRunner;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.script.Exchange;
import dev.heddle.harness.run.script.Transcript;
import dev.heddle.harness.world.SearchPosition;
import dev.heddle.harness.world.error.HookError;
import java.util.List;

/**
 * A run of all listed requests in their own order, without faults.
 *
 * @param outcome the outcome of the execution, without its findings
 * @param exchanges the requests in order; empty if the execution ended before the last
 */
public record SerialRun(Script script, Outcome outcome, List<Exchange> exchanges) {
    /** The pace for a service whose requests only succeed if it gets time between them. */
    private static final int SLOW_PACE_SECONDS = 10;

    /**
     * Runs the list of a coordinator's target. If a request fails, this is repeated later and more slowly,
     * as the service may not have been ready. The coordinator's last execution is that of the result.
     */
    public static SerialRun of(Coordinator coordinator, long seed) {
        List<ListedSend> sends = coordinator.target().workload().requestList().requests().stream()
                .map(request -> new ListedSend(request.receivers().get(0), request.name())).toList();
        Script prompt = Script.serial(sends, Script.Waits.SHORTEST);
        SerialRun first = of(coordinator, seed, prompt);
        RequestCatalog catalog = coordinator.target().workload().catalog();
        if (first.exchanges.stream().allMatch(exchange -> isAsIntended(exchange, coordinator, catalog))) {
            return first;
        }
        Script.Waits longer = prompt.waits().withStart(SelfCheckRunner.READY_SECONDS).withPace(SLOW_PACE_SECONDS);
        SerialRun patient = of(coordinator, seed, prompt.with(longer));
        return patient.successes() > first.successes() ? patient : of(coordinator, seed, prompt);
    }

    static SerialRun of(Coordinator coordinator, long seed, Script script) {
        Outcome outcome;
        try {
            outcome = coordinator.selfChecks().play(seed, script, StepListener.NONE, SearchPosition.FIRST);
        } catch (HookError error) {
            outcome = new Outcome.Faulty(error);
        }
        return new SerialRun(
                script, outcome, coordinator.selfChecks().transcript().map(Transcript::setup).orElse(List.of()));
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
