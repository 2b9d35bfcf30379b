package dev.heddle.harness.search.serial;

import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.script.ListedSend;
import dev.heddle.harness.inject.script.Perturbation.Overlap;
import dev.heddle.harness.inject.script.Perturbation.Restart;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.run.script.CallRecord;
import dev.heddle.harness.search.serial.PairTrials.Selection;
import dev.heddle.harness.search.strategy.FuzzSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The trials of a list of requests, in batches. A plan does not change, so workers share it. */
final class ListPlan {

    /** The number of scripts that take as long as a start, if a cheap reset separates them. */
    static final int RUNS_PER_START = 10;

    /** The estimated cost of a batch, in such scripts. */
    private static final int BATCH_RUNS = 120;

    /** The most pairs of requests that are alike in kind and effect. A long list may have many of those. */
    private static final int MAX_PAIRS_OF_KINDS = 2;

    /** The time in which a restarted system must have recovered, unless the scenario gives it more. */
    private static final int RECOVERY_SECONDS = 120;

    private static final int MAX_FAULT_RANK = 4;

    final ListSurvey survey;
    final RequestList list;
    final Footprints footprints;
    final List<CallTrials> calls;
    final List<List<TrialGroup>> batches = new ArrayList<>();

    /** The subjects of the comparisons that a pass needs. */
    final SortedSet<String> owed = new TreeSet<>();

    /** The subjects of the pairs that are left out because they are like others. */
    final List<String> omitted = new ArrayList<>();

    /** The number of first batches that a default search waits for. They include all that a pass needs. */
    final int awaitedBatches;

    ListPlan(ListSurvey survey, ListContext context) {
        this.survey = survey;
        list = context.list();
        footprints = new Footprints(survey);
        FuzzSettings settings = context.sweep().settings();
        calls = CallTrials.allOf(survey, settings::enables);
        List<PairTrials> firstStates = new ArrayList<>();
        List<PairTrials> otherStates = new ArrayList<>();
        if (context.checks().isEnabled(SelfCheck.ISOLATION.id())) {
            planPairs(firstStates, otherStates);
        }
        List<TrialGroup> restarts = restarts(context);

        DerivedTrials derived = new DerivedTrials(this);

        // Edits come first, because lost updates are the most common finding.
        addBatches(writers().filter(index -> !firstStates.isEmpty() && hasEdits(index)).mapToObj(derived::edits));
        addBatches(firstStates.stream().map(pair -> pair.group(pair.isCheap() ? Selection.ALL : Selection.LIKELIEST)));
        addBatches(restarts.stream().limit(1));
        addBatches(writers().filter(index -> !firstStates.isEmpty() && mayHaveLimit(index)).mapToObj(derived::atLimit));
        addBatches(calls.stream().filter(call -> call.row().causedByRequest()).map(CallTrials::likeliest));
        addBatches(firstStates.stream().filter(pair -> !pair.isCheap()).map(pair -> pair.group(Selection.REST)));
        addBatches(Stream.of(otherStates.stream().map(pair -> pair.group(Selection.ALL)),
                succeeding().filter(index -> request(index).semantics().isHttp()).mapToObj(derived::repetition),
                calls.stream().filter(call -> !call.row().causedByRequest()).map(CallTrials::likeliest))
                .flatMap(groups -> groups));
        awaitedBatches = batches.size();

        addBatches(restarts.stream().skip(1));
        IntStream.rangeClosed(0, MAX_FAULT_RANK)
                .forEach(rank -> addBatches(calls.stream().flatMap(call -> call.others(rank))));
    }

    private ListedRequest request(int index) {
        return list.requests().get(index);
    }

    private IntStream succeeding() {
        return IntStream.range(0, survey.size()).filter(index -> survey.exchange(index).succeeded());
    }

    /** Returns the requests that are seen to change something. */
    private IntStream writers() {
        return succeeding().filter(index -> footprints.isWriter(index) || hasEdits(index));
    }

    private boolean hasEdits(int index) {
        return !survey.exchange(index).details().edits().isEmpty();
    }

    private boolean mayHaveLimit(int index) {
        return switch (request(index).semantics()) {
            case READ, REPLACEMENT, DELETION -> false;
            case WRITE, ASK, TELL -> true;
        };
    }

    /** Returns the requests that are worth overlapping with one. */
    IntStream partnersOf(int index) {
        return succeeding().filter(other -> footprints.conflict(index, other))
                .filter(other -> mayLeaveTrace(index, other) && mayLeaveTrace(other, index));
    }

    /** Returns true if a request may leave something behind while it overlaps another: a write, or a cache entry. */
    private boolean mayLeaveTrace(int index, int other) {
        if (footprints.isWriter(index) || hasEdits(index)) {
            return true;
        }
        String name = request(index).name();
        if (request(index).isRead()) {
            return survey.reads().fromMemory().contains(name) && footprints.changesReplyTo(other, name);
        }
        return survey.reset() != DataReset.ROWS && ObservedPass.queriesOf(survey.exchange(index)) == 0;
    }

    /** Plans each pair in the state before its earlier request, and before its later one. */
    private void planPairs(List<PairTrials> firstStates, List<PairTrials> otherStates) {
        Map<Set<String>, Integer> ofKinds = new HashMap<>();
        for (int[] indexes : conflicts()) {
            List<PairTrials> states = statesOf(indexes[0], indexes[1]);
            if (states.isEmpty()) {
                continue;
            }
            Set<String> kinds = new HashSet<>(List.of(kindAndEffect(indexes[0]), kindAndEffect(indexes[1])));
            int alike = ofKinds.merge(kinds, 1, Integer::sum);
            if (alike > MAX_PAIRS_OF_KINDS) {
                omitted.add(states.get(0).subject());
                continue;
            }
            owed.add(states.get(0).subject());
            firstStates.add(states.get(0));
            otherStates.addAll(states.subList(1, states.size()));
        }
    }

    /** With GraphQL or RPC, all requests are of one kind, and only their effects tell them apart. */
    private String kindAndEffect(int index) {
        return request(index).kind() + " " + survey.effects().getOrDefault(index, Set.of());
    }

    /** Returns the pairs of indexes. Those that are close in the list come first, as they most likely share data. */
    private List<int[]> conflicts() {
        return succeeding().boxed()
                .flatMap(earlier -> partnersOf(earlier).filter(later -> later >= earlier)
                        .mapToObj(later -> new int[] {earlier, later}))
                .sorted(Comparator.comparingInt(indexes -> indexes[1] - indexes[0])).toList();
    }

    private List<PairTrials> statesOf(int earlier, int later) {
        ListedSend first = survey.exchange(earlier).send();
        ListedSend second = survey.exchange(later).send();
        List<PairTrials> states = new ArrayList<>(List.of(pair(survey.before(earlier), first, second, false)));
        if (earlier != later) {
            states.add(pair(survey.before(later), first, second, false));
        } else {
            states.add(pair(survey.before(earlier + 1), first, second, false));
        }
        if (earlier == later && request(earlier).links().hasUniqueValues()) {
            states.add(pair(survey.before(earlier), first, second, true));
        }
        return states.stream().filter(PairTrials::isPossible).toList();
    }

    /** Returns the trials of two requests. The second goes to another node, if there is one. */
    PairTrials pair(List<ListedSend> setup, ListedSend first, ListedSend second, boolean sameValues) {
        List<String> receivers = list.get(second.command()).receivers();
        String node = receivers.stream().filter(name -> !name.equals(first.node())).findFirst().orElse(second.node());
        return new PairTrials(
                this, setup, new Overlap(first, Optional.empty(), new ListedSend(node, second.command()), sameValues));
    }

    /** Returns a restart after each write. The first follows the last write that is no deletion, and is owed. */
    private List<TrialGroup> restarts(ListContext context) {
        FuzzSettings settings = context.sweep().settings();
        boolean isWanted = context.checks().isEnabled(SelfCheck.SURVIVES_RESTART.id())
                && settings.enables(Crash.KIND.id()) && settings.restarts();
        Comparator<Integer> deletionsLast =
                Comparator.comparing(index -> request(index).semantics() == ListedRequest.Semantics.DELETION);
        List<Integer> writes = writers().filter(index -> isWanted && !request(index).isRead()).boxed()
                .sorted(deletionsLast.thenComparing(this::followsDeletion).thenComparing(Comparator.reverseOrder()))
                .toList();
        if (!writes.isEmpty()) {
            owed.add(ListSweep.RESTART);
        }
        int seconds = Math.max(RECOVERY_SECONDS,
                (int) TimeUnit.MILLISECONDS.toSeconds(context.coordinator().target().recoveryMillis()));
        Restart.Stop stop =
                writesFiles() && settings.allows("power-loss") ? Restart.Stop.POWER_LOSS : Restart.Stop.KILL;
        return writes.stream().map(index -> restartAfter(index, stop, seconds)).toList();
    }

    private boolean followsDeletion(int index) {
        return IntStream.range(0, index)
                .anyMatch(earlier -> request(earlier).semantics() == ListedRequest.Semantics.DELETION);
    }

    private boolean writesFiles() {
        return survey.run().exchanges().stream().flatMap(exchange -> exchange.details().calls().stream())
                .anyMatch(CallRecord::writesFile);
    }

    private TrialGroup restartAfter(int index, Restart.Stop stop, int seconds) {
        List<ListedSend> all = survey.before(survey.size());
        Script script = survey.script(
                survey.before(index), new Restart(all.get(index), stop, all.subList(index + 1, all.size())));
        Script trial = script.with(script.waits().withHealing(seconds));
        return new TrialGroup(BATCH_RUNS, (runner, cells) -> runner.judge(trial, ListSweep.RESTART, status -> {}));
    }

    private void addBatches(Stream<TrialGroup> groups) {
        int runs = BATCH_RUNS;
        for (TrialGroup group : groups.toList()) {
            if (runs >= BATCH_RUNS) {
                batches.add(new ArrayList<>());
                runs = 0;
            }
            batches.get(batches.size() - 1).add(group);
            runs += group.runs() * (survey.reset() == DataReset.START ? RUNS_PER_START : 1);
        }
    }
}
