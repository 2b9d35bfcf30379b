package dev.heddle.report.explanation;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.report.explanation.ClientOperations.Sent;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The requests of one kind that have hung or been refused since the last one succeeded, up to a violation.
 *
 * @param requests at least one, in the order in which they were sent
 * @param end the step of the violation
 */
record FailingRequests(AnnotatedExecution execution, List<Sent> requests, int end) {
    /** The number of the last requests through which a bad state must last. */
    private static final int RETRIES = 3;

    /** Returns empty if the violation is not about progress, or if no request has failed. */
    static Optional<FailingRequests> of(AnnotatedExecution execution, Violation violation) {
        int end = execution.end(violation);
        List<Sent> sent = execution.operations().all().stream().filter(one -> one.begin.step() <= end).toList();
        Optional<Sent> blamed = execution.operations().get(violation.evidence().operation())
                .or(() -> sent.stream().filter(one -> one.begin.step() < end).reduce((earlier, later) -> later))
                .filter(one -> !one.hasSucceeded());
        return blamed.map(last -> {
            List<Sent> alike = sent.stream().filter(one -> one.request.kind().equals(last.request.kind())).toList();
            int since = alike.stream().filter(one -> one.hasSucceeded() && one.begin.step() < last.begin.step())
                    .mapToInt(one -> one.begin.step()).max().orElse(-1);
            return new FailingRequests(execution,
                    alike.stream().filter(one -> one.begin.step() > since && !one.hasSucceeded()).toList(), end);
        });
    }

    String kind() {
        return requests.get(0).request.kind();
    }

    private List<Sent> retries() {
        return requests.subList(Math.max(0, requests.size() - RETRIES), requests.size());
    }

    /** Returns the first step from which the state must be bad. */
    int begin() {
        return retries().get(0).begin.step();
    }

    /** Returns the step in which the last request is sent. */
    int lastBegin() {
        return requests.getLast().begin.step();
    }

    /** Returns the steps after which the state is taken to be bad. The first request may itself have spoilt it. */
    SortedSet<Integer> badMoments() {
        SortedSet<Integer> steps = retries().stream().filter(one -> one != requests.get(0))
                .map(one -> one.begin.step()).collect(Collectors.toCollection(TreeSet::new));
        if (steps.isEmpty()) {
            long halfwayNanos = (execution.step(begin()).nanos() + execution.step(end).nanos()) / 2;
            IntStream.range(begin(), end).filter(step -> execution.step(step).nanos() > halfwayNanos).findFirst()
                    .ifPresent(steps::add);
        }
        steps.add(end);
        return steps;
    }

    /** Returns the steps that work for the last few requests. */
    BitSet steps() {
        Set<ClientRequest> last = retries().stream().map(one -> one.request).collect(Collectors.toSet());
        BitSet steps = new BitSet();
        IntStream.rangeClosed(begin(), end).filter(step -> last.contains(execution.request(step))).forEach(steps::set);
        return steps;
    }

    /** Returns the parties that work for the requests, and the actors to which their actors talk while they wait. */
    Set<String> parties() {
        Set<String> parties = new TreeSet<>();
        steps().stream().forEach(step -> parties.addAll(execution.parties(step)));
        Set<String> actors = parties.stream().filter(party -> party.contains("/")).collect(Collectors.toSet());
        BitSet talk = new BitSet();
        for (int step = begin(); step <= end; step++) {
            int cause = execution.event(step) instanceof Fire ? -1 : execution.cause(step);
            if (!Collections.disjoint(execution.parties(step), actors) || (cause >= 0 && talk.get(cause))) {
                talk.set(step);
                parties.addAll(execution.parties(step));
            }
        }
        return parties;
    }
}
