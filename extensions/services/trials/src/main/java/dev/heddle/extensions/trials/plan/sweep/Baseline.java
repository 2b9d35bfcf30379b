package dev.heddle.extensions.trials.plan.sweep;

import dev.heddle.extensions.trials.plan.sweep.SweepContext.Span;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.search.ledger.Matrix.Row;
import dev.heddle.harness.search.ledger.Matrix.Stage;
import dev.heddle.harness.world.call.CallSite;
import dev.heddle.harness.world.delivery.ClientRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The behavior of a system without faults. It does not change once the surveys have been added. */
final class Baseline {
    /** The trials with one fault, in the order of their calls. */
    final List<FaultTrial> trials = new ArrayList<>();

    /** The calls that an idle system repeats, and those of them that it repeats every few seconds from its start. */
    final Set<CallSite> polls = new HashSet<>();
    final Set<CallSite> frequentPolls = new HashSet<>();

    /** The calls that get no reply, even without a fault. */
    final Set<CallSite> unanswered = new HashSet<>();

    /** The kinds of listed request that are refused, and so get no fault in the comparisons. */
    final Set<String> refusedKinds = new HashSet<>();

    private final DistinctCalls rows = new DistinctCalls();
    private final Set<SlowedService> slowedServices = new HashSet<>();
    private final Set<CallSite> steadyCalls = new HashSet<>();
    private final Set<CallSite> startupCalls = new HashSet<>();

    /** The kinds of timer that expire without a fault, such as idle timeouts. Their calls are already known. */
    final Set<String> routineTimers = new HashSet<>();

    /** The actors and threads that have a timer even if the system is idle. */
    final Set<String> backgroundOwners = new HashSet<>();

    /** The longest wait for a call that a request has caused. */
    long longestGapNanos;

    /** The longest time from a request to the last call that it has caused. */
    long longestReactionNanos;

    /** True if all requests were answered. */
    boolean repliesToRequests = true;

    /** A service that stays slow for a caller in some trial. That hits all their calls, so one trial is enough. */
    private record SlowedService(Stage stage, String caller, Optional<String> service) {}

    /** Adds a completed phase without faults. The system is assumed to be idle in its second half. */
    void add(Observations survey, RequestSequence sequence, SweepContext context) {
        survey.timers.stream().filter(set -> set.timer().armed() || set.timer().hasFired())
                .forEach(set -> routineTimers.add(set.kind()));
        context.world().armed().forEach(timer -> backgroundOwners.add(Observations.ownerOf(timer.owner())));
        survey.overdueCalls().forEach(unanswered::add);
        repliesToRequests &= survey.openRequests == 0;
        survey.calls.stream().collect(Collectors.groupingBy(Sighting::site, LinkedHashMap::new, Collectors.toList()))
                .values().forEach(calls -> addIfPoll(calls, survey, context));
        for (Sighting seen : DistinctCalls.withFewMigrations(survey.calls)) {
            stageOf(seen, survey).ifPresent(stage -> addTrials(stage, seen, sequence, context));
        }
        measureGaps(survey);
    }

    /** Returns true if the comparisons of the listed requests make a trial's call fail in the same way. */
    boolean isCompared(FaultTrial trial) {
        String request = trial.last().row().site().id().request();
        if (!trial.sequence().isList() || request.isEmpty() || refusedKinds.contains(request)) {
            return false;
        }
        return trial.last().fitsScript();
    }

    private void measureGaps(Observations survey) {
        Set<CallSite> known = new HashSet<>();
        long newsNanos = survey.firstRequestNanos;
        long previousNanos = survey.lastRequestNanos;
        for (Sighting seen : survey.calls) {
            if (polls.contains(seen.site())) {
                continue;
            }
            boolean isNew = known.add(seen.site());
            if (isNew && seen.call().cause() == ClientRequest.NONE) {
                // Any earlier request may have caused a late call, and the calls of the later ones hide its delay.
                longestGapNanos = Math.max(longestGapNanos, seen.nanos() - newsNanos);
            }
            if (isNew) {
                newsNanos = Math.max(newsNanos, seen.nanos());
            }
            if (seen.nanos() > previousNanos) {
                longestGapNanos = Math.max(longestGapNanos, seen.nanos() - previousNanos);
                longestReactionNanos = Math.max(longestReactionNanos, seen.nanos() - survey.lastRequestNanos);
                previousNanos = seen.nanos();
            }
        }
    }

    /** Returns the reason for a call, or empty for a poll that is better hit once there has been a request. */
    private Optional<Stage> stageOf(Sighting seen, Observations survey) {
        if (!polls.contains(seen.site())) {
            return Optional.of(seen.requests() > 0 ? Stage.REQUEST : Stage.STARTUP);
        }
        if (seen.call().precededReply()) {
            // A request and a poll look alike if a library's thread makes the calls of both.
            return Optional.of(Stage.REQUEST);
        }
        return seen.requests() > 0 || survey.requests == 0 ? Optional.of(Stage.POLL) : Optional.empty();
    }

    private void addTrials(Stage stage, Sighting seen, RequestSequence sequence, SweepContext context) {
        Set<CallSite> sites = stage == Stage.STARTUP ? startupCalls : steadyCalls;
        sites.add(seen.site());
        Optional<CallSite> newSite = rows.add(stage, seen);
        if (newSite.isEmpty()) {
            return;
        }
        Row row = new Row(stage, trials.size(), newSite.get(), stage == Stage.POLL ? "" : seen.call().trigger());
        for (FaultTrial trial : FaultTrial.withoutFaults(sequence, seen.requests()).extendedAt(row, seen, context)) {
            if (trial.last().fault() == CallFault.STAYS_SLOW) {
                String caller = seen.site().id().route().caller();
                boolean isFirst = slowedServices.add(new SlowedService(stage, caller, seen.call().service()));
                if (!isFirst) {
                    continue;
                }
            }
            trials.add(trial);
        }
    }

    private void addIfPoll(List<Sighting> calls, Observations survey, SweepContext context) {
        Sighting first = calls.get(0);
        long lastNanos = calls.getLast().nanos();
        long idleNanos = survey.lastRequestNanos + (survey.endNanos - survey.lastRequestNanos) / 2;
        // Calls that follow each request after some delay are spread over no more time than the requests.
        long requestsNanos = survey.lastRequestNanos - survey.firstRequestNanos;
        boolean repeats = lastNanos - first.nanos() > requestsNanos + context.nanos(Span.GAP);
        // A pool checks its idle connections so rarely that a survey sees that only once.
        boolean isUpkeep = first.nanos() > idleNanos && first.isReadByLibrary();
        if (lastNanos <= idleNanos || steadyCalls.contains(first.site())) {
            return;
        }
        if (repeats || isUpkeep) {
            polls.add(first.site());
        }
        boolean beganBeforeRequests = first.requests() == 0;
        if (repeats && beganBeforeRequests && hasNoGapOver(context.nanos(Span.CALM), calls)) {
            frequentPolls.add(first.site());
        }
    }

    private static boolean hasNoGapOver(long nanos, List<Sighting> calls) {
        return IntStream.range(1, calls.size()).allMatch(i -> calls.get(i).nanos() - calls.get(i - 1).nanos() <= nanos);
    }

    /** Returns true if the surveys saw a call only during startup, or never. */
    boolean isUnusual(CallSite site) {
        return !steadyCalls.contains(site) && !polls.contains(site);
    }

    boolean knows(CallSite site) {
        return !isUnusual(site) || startupCalls.contains(site);
    }
}
