package dev.heddle.extensions.trials.plan.sweep;

import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.RequestCatalog;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.SurveyedPlanner;
import dev.heddle.harness.search.trial.TrialContext;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The executions without faults that record the calls for the sweep. The first sends some random requests, and then one
 * of each kind. More follow while some kind of request has not succeeded in any, because the calls that it causes are
 * still unknown. The last one sends the scenario's listed requests, if it has any.
 *
 * <p>The calls include those that follow later from a timer, a poll or a projection. A logger's calls are left out.
 */
public final class CallSurvey {
    /** The consecutive surveys without a newly served kind after which the rest is left to the random executions. */
    private static final int MAX_FRUITLESS = 2;
    /** The most requests in a survey. More would fill the round, and polls are recognized only while it is idle. */
    private static final int MAX_REQUESTS = 32;

    private final SweepContext context;
    private final RequestCatalog catalog;
    private final Set<String> idleClients = new TreeSet<>();
    private final Set<String> servedListedKinds = new TreeSet<>();
    private RequestResults results = RequestResults.NONE;
    private int surveyCount;
    private int fruitless;
    private boolean hasSentList;

    private CallSurvey(SweepContext context) {
        this.context = context;
        catalog = context.settings().workload().catalog();
        idleClients.addAll(context.coordinator().target().declarations().clients());
    }

    /** Records the calls that requests cause, and returns the planner of their faults; see {@link SurveyedPlanner}. */
    public static Optional<Planner> run(TrialContext context) {
        SweepContext sweep = SweepContext.of(context);
        CallSurvey surveys = new CallSurvey(sweep);
        Baseline baseline = new Baseline();
        for (Optional<FaultTrial> next = surveys.next(); next.isPresent(); next = surveys.next()) {
            if (!context.reporter().wantsMore()) {
                return Optional.empty();
            }
            FaultTrial survey = next.get();
            TrialExecution execution = TrialExecution.alone(sweep, baseline);
            Outcome outcome = context.reporter().profile(() -> execution.run(survey));
            context.conclude(outcome, execution.words());
            execution.last().faults.ifPresent(phase -> baseline.add(phase.seen, survey.sequence(), sweep));
            surveys.recordSurvey(context.world());
            if (survey.sequence().isList()) {
                surveys.recordList(context.world(), baseline);
            }
            context.reporter().record(FaultTrial.untried(baseline.trials).plus(surveys.servedRequests()));
        }
        SweepPlanner planner = new SweepPlanner(baseline, context.settings().sweep(), sweep.allowsLongRounds());
        context.reporter()
                .record(planner.requiredTrials().plus(Ledger.of(new Claim.CallsListed(), TrialStatus.PASSED)));
        return Optional.of(planner);
    }

    /** Records how the listed requests have ended. The catalog, and so {@link #results}, may not know them. */
    private void recordList(World world, Baseline baseline) {
        RequestList list = context.settings().workload().requestList();
        Map<Integer, ListedRequest> sent = new HashMap<>();
        for (ClientEvent event : world.clients()) {
            if (!(event instanceof ClientEvent.Replied replied)) {
                list.find(event.text()).ifPresent(request -> sent.put(event.operation(), request));
            } else if (sent.containsKey(event.operation())) {
                recordReply(sent.get(event.operation()), replied.reply(), baseline);
            }
        }
        sent.values().stream().filter(request -> request.semantics() == ListedRequest.Semantics.TELL)
                .forEach(request -> servedListedKinds.add(request.kind()));
    }

    private void recordReply(ListedRequest request, Reply reply, Baseline baseline) {
        boolean isRefused = reply.error() || reply.isRefusal();
        if (isRefused) {
            baseline.refusedKinds.add(context.world().port().calls().kindOf(request.name()));
        }
        if (!isRefused || catalog.declares(request.kind(), reply.status())) {
            servedListedKinds.add(request.kind());
        }
    }

    private Ledger servedRequests() {
        Stream<String> served = results.byKind().keySet().stream().filter(results::hasSucceeded);
        return Ledger.sum(Stream.concat(served, servedListedKinds.stream())
                .map(kind -> Ledger.of(new Claim.Served(kind), TrialStatus.PASSED)).toList());
    }

    /** Returns the next survey, or empty if there have been enough. */
    private Optional<FaultTrial> next() {
        if (hasSentList) {
            return Optional.empty();
        }
        Workload workload = context.settings().workload();
        Optional<FaultTrial> generated = workload.isOnlyList() ? Optional.empty() : nextGenerated();
        if (generated.isPresent() || workload.requestList().isEmpty()) {
            return generated;
        }
        hasSentList = true;
        return Optional.of(wholeList());
    }

    private Optional<FaultTrial> nextGenerated() {
        if (surveyCount == 0) {
            List<String> kinds = catalog.kinds().size() > 1 ? catalog.kinds() : List.of();
            return Optional.of(afterRandomRequests(kinds));
        }
        if (context.maxCommands() == 0 || unservedCount() == 0 || fruitless == MAX_FRUITLESS) {
            return Optional.empty();
        }
        List<String> kinds = new ArrayList<>(unserved(catalog.kinds()));
        // If a survey has room for few requests, a kind that always fails must not keep the others waiting.
        Collections.rotate(kinds, -surveyCount);
        return Optional.of(betweenRandomRequests(kinds));
    }

    private FaultTrial wholeList() {
        int size = context.settings().workload().requestList().requests().size();
        int room = context.allowsLongRounds() ? size : Math.min(size, MAX_REQUESTS);
        return FaultTrial.withoutFaults(RequestSequence.LIST, Math.min(room, context.maxCommands()));
    }

    private FaultTrial afterRandomRequests(List<String> kinds) {
        int firstPosition = SweepContext.SURVEY_REQUESTS;
        int stride = 1;
        return survey(kinds, firstPosition, stride);
    }

    /** Alternates the kinds with random requests, whose effects a request may need to succeed. */
    private FaultTrial betweenRandomRequests(List<String> kinds) {
        int firstPosition = 0;
        int stride = 2;
        return survey(kinds, firstPosition, stride);
    }

    /** Returns a survey that sends the given kinds in turn, at every {@code stride}-th position from the first on. */
    private FaultTrial survey(List<String> kinds, int firstPosition, int stride) {
        int wanted = SweepContext.SURVEY_REQUESTS + stride * kinds.size();
        int requests = Math.min(Math.min(wanted, MAX_REQUESTS), context.maxCommands());
        Map<Integer, String> byPosition = new HashMap<>();
        int nextKind = 0;
        for (int position = firstPosition; position < requests && !kinds.isEmpty(); position += stride) {
            byPosition.put(position, kinds.get(nextKind));
            nextKind = (nextKind + 1) % kinds.size();
        }
        return FaultTrial.withoutFaults(new RequestSequence(surveyCount, byPosition, 1), requests);
    }

    /** Records the survey that has just ended. */
    private void recordSurvey(World world) {
        int unservedBefore = unservedCount();
        results = results.plus(RequestResults.of(world, catalog));
        world.clients().stream().filter(event -> event.begins(ClientEvent.Role.SESSION))
                .forEach(session -> idleClients.remove(world.name(session.node())));
        boolean isFirst = surveyCount == 0;
        boolean madeProgress = unservedCount() < unservedBefore;
        if (isFirst || madeProgress) {
            fruitless = 0;
        } else {
            fruitless++;
        }
        surveyCount++;
    }

    /** Counts the kinds of request and of call that have never succeeded, and the clients that never ran. */
    private int unservedCount() {
        return unserved(catalog.kinds()).size() + unserved(results.calls().keySet()).size() + idleClients.size();
    }

    private List<String> unserved(Collection<String> kinds) {
        return kinds.stream().filter(kind -> !results.hasSucceeded(kind)).toList();
    }
}
