package dev.heddle.report.explanation;

import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.log.HeapInspector;
import dev.heddle.harness.world.log.HeapInspector.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The search for the state that makes requests fail, and for the step that has written it. It does what a person does
 * with a reverse debugger (Zeller, FSE 2002, compares states likewise). Each method throws a
 * {@link CancellationException} if there is no time or no replay left.
 *
 * <p>A difference is shown only if it precedes the last request, lasts through the retries, occurs at no good moment,
 * and is read by the stuck parties. Those that the requests themselves read come first.
 */
final class BadStateSearch {
    /** The most replays of all searches for one failure. Each search takes two to four. */
    private static final int MAX_REPLAYS = 8;
    /** The most variables that are followed through the failing execution. */
    private static final int MAX_FOLLOWED = 24;

    private static final Comparator<StateDifference> BY_PROMISE = Comparator
            .comparing((StateDifference one) -> !one.isSuspect()).thenComparing(one -> !one.isTelling())
            .thenComparing(one -> !one.isSteady())
            .thenComparingInt(one -> one.value().origin().route().size());

    private final FailedRun failure;
    private final Sentences sentences;
    private final AnnotatedExecution execution;
    private final Violation violation;
    private final int end;
    private int replays;

    BadStateSearch(FailedRun failure, Sentences sentences) {
        this.failure = failure;
        this.sentences = sentences;
        execution = failure.execution();
        violation = failure.violation();
        end = execution.end(violation);
    }

    /** @param passing the schedule of the nearest passing execution, if there is one */
    BadState behind(FailingRequests stuck, Optional<Schedule> passing) {
        Set<String> parties = stuck.parties();
        Set<String> roles = parties.stream().map(Parties::roleOf).collect(Collectors.toSet());
        List<Snapshot> good = new ArrayList<>();
        for (Schedule schedule : withoutFaults(passing)) {
            good.addAll(goodMoments(schedule, stuck.kind(), roles).snapshots());
        }
        if (good.isEmpty()) {
            good.addAll(goodMoments(failure.schedule(), stuck.kind(), roles).snapshots());
        }
        BitSet ofRequests = stuck.steps();
        Predicate<VariableHistory> isReadByRequest = history -> history.reads.intersects(ofRequests);
        List<VariableHistory> read = follow(differences(parties, stuck.badMoments(), good, this::isNamed)).stream()
                .filter(history -> history.since() < stuck.lastBegin() && history.reads.nextSetBit(stuck.begin()) >= 0)
                .filter(history -> history.difference.isTelling() || isReadByRequest.test(history))
                .sorted(Comparator.comparing(history -> !isReadByRequest.test(history))).toList();
        return VariableWords.of(strongest(read), "when a request succeeded", sentences);
    }

    /** Compares a node that makes no progress with its peers, in the time since the last fault. */
    BadState behindStuckNode(String node) {
        Set<String> role = Set.of(Parties.roleOf(node));
        long peers = execution.record().nodes().stream().map(Parties::roleOf).filter(role::contains).count() - 1;
        int lastFault = IntStream.range(0, end)
                .filter(step -> execution.isFault(step) || execution.event(step) instanceof BeginRecovery).max()
                .orElse(-1);
        // A single peer may differ for any reason.
        if (peers < 2 || lastFault < 0) {
            return BadState.UNKNOWN;
        }
        int halfway = (lastFault + end) / 2;
        Map<String, List<Snapshot>> byNode =
                snapshotsAt(new TreeSet<>(List.of(halfway, (halfway + end) / 2, end)), role);
        List<Snapshot> own = byNode.remove(node);
        if (own == null || byNode.size() < 2) {
            return BadState.UNKNOWN;
        }
        List<Snapshot> ofPeers = byNode.values().stream().flatMap(Collection::stream).toList();
        Stream<StateDifference> steady =
                StateDifference.between(own, ofPeers, value -> false).stream().filter(StateDifference::isSteady);
        // A value that the node had before any fault only shows that it has not moved on.
        int firstFault = IntStream.range(0, end).filter(execution::isFault).findFirst().orElse(0);
        List<VariableHistory> read = follow(mostPromising(steady)).stream()
                .filter(history -> history.reads.nextSetBit(halfway) >= 0)
                .sorted(Comparator.comparing((VariableHistory history) -> history.since() < firstFault)
                        .thenComparing(history -> !isMentioned(history.difference.value().key()))
                        .thenComparingInt(history -> -history.reads.get(halfway, end + 1).cardinality()))
                .toList();
        return VariableWords.of(strongest(read), "in " + String.join(" and ", byNode.keySet()), sentences);
    }

    /** Looks for a value that the violation mentions, and that a request meets in only one of the two executions. */
    BadState behindWrongValue(ClientRequest request, Schedule passing) {
        Set<String> parties = new TreeSet<>(violation.nodes());
        IntStream.rangeClosed(0, end).filter(step -> execution.request(step) == request)
                .forEach(step -> parties.addAll(execution.parties(step)));
        Set<String> roles = parties.stream().map(Parties::roleOf).collect(Collectors.toSet());
        GoodMoments moments = goodMoments(passing, request.kind(), roles);
        Predicate<Value> isInViolation = value -> isNamed(value) || isListed(value);
        List<StateDifference> differences = differences(parties, Set.of(end), moments.lastSnapshots(), isInViolation)
                .stream().filter(difference -> isInViolation.test(difference.value()))
                .filter(difference -> difference.isMissing() || violation.nodes().isEmpty()
                        || violation.nodes().contains(Event.nodeOf(difference.party())))
                .toList();
        return VariableWords.of(strongest(follow(differences)), "in the passing execution", sentences);
    }

    private GoodMoments goodMoments(Schedule schedule, String kind, Set<String> roles) {
        countReplay();
        GoodMoments moments = new GoodMoments(kind, roles);
        failure.replay(schedule, moments);
        return moments;
    }

    private void countReplay() {
        replays++;
        if (replays > MAX_REPLAYS) {
            throw new CancellationException("the search for a bad state has used up its replays");
        }
    }

    /** Returns the schedules in which to look for good moments. One fault less may leave the state half bad. */
    private List<Schedule> withoutFaults(Optional<Schedule> passing) {
        List<Event> harmless = failure.schedule().events().stream().filter(Event::faultFree).toList();
        List<Schedule> schedules = new ArrayList<>();
        if (harmless.size() < failure.schedule().events().size()) {
            schedules.add(new Schedule(failure.schedule().header(), harmless));
        }
        passing.filter(schedule -> !schedules.contains(schedule)).ifPresent(schedules::add);
        return schedules;
    }

    private List<StateDifference> differences(Set<String> parties, Set<Integer> badMoments, List<Snapshot> good,
            Predicate<Value> isInViolation) {
        if (good.isEmpty()) {
            return List.of();
        }
        Set<String> roles = good.stream().map(Snapshot::role).collect(Collectors.toSet());
        Map<String, List<Snapshot>> bad = snapshotsAt(badMoments, roles);
        bad.keySet().retainAll(parties);
        return mostPromising(bad.values().stream().flatMap(moments -> StateDifference.between(moments,
                good.stream().filter(one -> one.role().equals(moments.get(0).role())).toList(),
                isInViolation).stream()));
    }

    /** Returns the snapshots of each party that is running in one of the roles after all of the given steps. */
    private Map<String, List<Snapshot>> snapshotsAt(Set<Integer> steps, Set<String> roles) {
        Map<String, List<Snapshot>> byParty = new TreeMap<>();
        inspect(List.of(), (step, world) -> {
            if (steps.contains(step)) {
                Snapshot.ofRoles(world, roles)
                        .forEach(one -> byParty.computeIfAbsent(one.party(), any -> new ArrayList<>()).add(one));
            }
        });
        byParty.values().removeIf(moments -> moments.size() < steps.size());
        return byParty;
    }

    /** Returns the most promising difference in each variable. */
    private static List<StateDifference> mostPromising(Stream<StateDifference> differences) {
        Set<List<String>> known = new HashSet<>();
        return differences.sorted(BY_PROMISE).filter(one -> known.add(List.of(one.party(), one.variable()))).toList();
    }

    /** Returns true for a string that the violation mentions, other than the name of a node. */
    private boolean isNamed(Value value) {
        if (!value.key().matches("\".+\"")) {
            return false;
        }
        String word = value.key().substring(1, value.key().length() - 1);
        return !execution.record().nodes().contains(word) && isMentioned(word);
    }

    /** Returns true for a number in a collection that the violation mentions. On its own, it could be anything. */
    private boolean isListed(Value value) {
        return value.key().matches("\\d+") && value.path().endsWith("[]") && isMentioned(value.key());
    }

    private boolean isMentioned(String word) {
        return Keys.mention(word).test(violation.detail());
    }

    private List<VariableHistory> follow(List<StateDifference> differences) {
        List<VariableHistory> histories = differences.stream().limit(MAX_FOLLOWED).map(VariableHistory::new).toList();
        if (histories.isEmpty()) {
            return histories;
        }
        Set<String> routes = histories.stream().flatMap(history -> history.difference.value().origin().route().stream())
                .collect(Collectors.toSet());
        inspect(histories.stream().map(history -> history.difference.variable()).toList(), (step, world) -> {
            HeapInspector.Activity activity = world.log().heap().take();
            for (String party : execution.parties(step)) {
                List<VariableHistory> ofParty =
                        histories.stream().filter(history -> history.difference.party().equals(party)).toList();
                if (!ofParty.isEmpty()) {
                    Snapshot now = Snapshot.of(party, world.log().heap().valuesOf(party, Optional.of(routes)));
                    ofParty.forEach(history -> history.update(step, activity, now));
                }
            }
        });
        return histories;
    }

    /** Replays the failing execution, and calls an observer with the index of each step up to the violation. */
    private void inspect(List<String> watchedFields, BiConsumer<Integer, World> observer) {
        countReplay();
        failure.repeat(new StepListener() {
            private int step;

            @Override
            public void begins(World world) {
                world.log().heap().begin(watchedFields);
            }

            @Override
            public void stepped(Action action, World world) {
                if (step <= end) {
                    observer.accept(step++, world);
                }
            }
        });
    }

    /**
     * Keeps the first difference. Further ones must be steady, and must not arise later, because they would then only
     * follow from the first. A variable is shown for one party.
     */
    private static List<VariableHistory> strongest(List<VariableHistory> ranked) {
        Set<String> known = new HashSet<>();
        return ranked.stream()
                .filter(history -> history == ranked.get(0)
                        || (history.difference.isSteady() && history.since() <= ranked.get(0).since()))
                .filter(history -> known.add(history.difference.value().path())).limit(BadState.MAX_VALUES).toList();
    }
}
