package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.plan.serial.PairTrials.Selection;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation.Overlap;
import dev.heddle.extensions.trials.script.Perturbation.Restart;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.SweepLimits;
import dev.heddle.harness.search.trial.Batch;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Priority;
import dev.heddle.harness.search.trial.SearchPhase;
import dev.heddle.harness.world.NodeLoss;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The planner of the overlaps, faults and restarts of a scenario's listed requests. They follow from a
 * {@link ListSurvey}, and their outcomes are compared with those of serial runs.
 */
final class ComparisonPlanner implements Planner {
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

    private final Scope scope;
    private final SweepLimits limits;
    private final List<CallTrials> calls;
    private final List<List<TrialGroup>> batches = new ArrayList<>();

    /** The pairs and the requests that are not overlapped. */
    private final List<Leniency> omitted = new ArrayList<>();

    /** The number of first batches that a default search waits for. They include all that a pass needs. */
    private int awaitedBatches;

    /** The results of the confirmed findings of all batches, by their kinds. */
    private final Map<String, TrialStatus> confirmedKinds = new ConcurrentHashMap<>();

    /**
     * The facts about the search that the plan depends on.
     *
     * @param recoveryMillis the time within which the scenario claims to recover, or 0
     * @param sharesFindings true if a batch may use what others have confirmed so far
     * @param mayHitAll returns true if the fault model lets all nodes suffer a loss together
     */
    record Scope(Set<SelfCheck> checks, int recoveryMillis, boolean sharesFindings, Predicate<NodeLoss> mayHitAll) {}

    ComparisonPlanner(ListSurvey survey, FuzzSettings settings, Scope scope) {
        this.survey = survey;
        this.scope = scope;
        limits = settings.sweep();
        list = settings.workload().requestList();
        footprints = new Footprints(survey);
        calls = CallTrials.allOf(survey, settings::enables);
        List<PairTrials> firstStates = new ArrayList<>();
        List<PairTrials> otherStates = new ArrayList<>();
        if (scope.checks.contains(SelfCheck.ISOLATION)) {
            planPairs(firstStates, otherStates);
        }
        List<TrialGroup> restarts = restarts(settings);
        DerivedTrials derived = new DerivedTrials(this);

        // Edits come first, because lost updates are the most common finding.
        addBatches(writers().filter(index -> !firstStates.isEmpty() && hasEdits(index)).mapToObj(derived::edits));
        // The number of pairs grows quadratically. If they are expensive, most of them must wait for the restarts.
        List<TrialGroup> pairs = firstStates.stream()
                .map(pair -> pair.group(pair.isCheap() ? Selection.ALL : Selection.LIKELIEST).requiring(pair.claim()))
                .toList();
        int earlyPairs = survey.reset() == DataReset.START ? restarts.size() : pairs.size();
        addBatches(pairs.stream().limit(earlyPairs));
        addBatches(restarts.stream());
        addBatches(pairs.stream().skip(earlyPairs));
        addBatches(writers().filter(index -> !firstStates.isEmpty() && mayHaveLimit(index)).mapToObj(derived::atLimit));
        addBatches(calls.stream().filter(call -> call.row().causedByRequest()).map(CallTrials::likeliest));
        addBatches(firstStates.stream().filter(pair -> !pair.isCheap()).map(pair -> pair.group(Selection.REST)));
        addBatches(Stream.of(otherStates.stream().map(pair -> pair.group(Selection.ALL)),
                succeeding().filter(index -> request(index).semantics().isHttp()).mapToObj(derived::repetition),
                calls.stream().filter(call -> !call.row().causedByRequest()).map(CallTrials::likeliest))
                .flatMap(groups -> groups));
        awaitedBatches = batches.size();

        IntStream.rangeClosed(0, MAX_FAULT_RANK)
                .forEach(rank -> addBatches(calls.stream().flatMap(call -> call.others(rank))));
    }

    /** Returns the entries of the planned trials, and what the survey has shown. */
    Ledger plannedTrials() {
        List<Ledger> parts = new ArrayList<>(calls.stream().map(CallTrials::untried).toList());
        for (int number = 0; number < awaitedBatches; number++) {
            LedgerEntry required = LedgerEntry.requiredIn(number);
            parts.add(Ledger.of(new Claim.ComparisonBatch(number), required));
            batches.get(number).stream().flatMap(group -> group.required().stream())
                    .forEach(claim -> parts.add(Ledger.of(claim, required)));
        }
        parts.add(Ledger.of(new Claim.SerialRuns(), TrialStatus.PASSED));
        parts.add(Ledger.ofLeniencies(omitted));
        if (!scope.checks.isEmpty()) {
            parts.add(survey.writes().evidence());
        }
        return Ledger.sum(parts);
    }

    @Override
    public Priority priority(long number) {
        return number < awaitedBatches ? Priority.AWAITED : Priority.OPTIONAL;
    }

    @Override
    public Optional<Batch<?>> batch(long number) {
        if (number >= batches.size()) {
            return Optional.empty();
        }
        List<ListTrial> trials = batches.get((int) number).stream().flatMap(group -> group.trials().stream()).toList();
        boolean isAwaited = number < awaitedBatches;
        Ledger whenEnded = isAwaited ? Ledger.of(new Claim.ComparisonBatch(number), TrialStatus.PASSED) : Ledger.EMPTY;
        return Optional.of(new Batch<>(isAwaited ? SearchPhase.COMPARING : SearchPhase.EXPLORING, trials,
                context -> new ComparisonPlayer(ListBatch.of(this, context), whenEnded)));
    }

    /** Returns the map in which a batch finds and keeps the results of its confirmed findings. */
    Map<String, TrialStatus> confirmedKinds() {
        return scope.sharesFindings ? confirmedKinds : new HashMap<>();
    }

    private ListedRequest request(int index) {
        return list.requests().get(index);
    }

    private IntStream succeeding() {
        return IntStream.range(0, survey.size()).filter(index -> survey.exchange(index).succeeded());
    }

    /** Returns the requests that succeed in some state, or that write although they are refused. */
    private IntStream overlappable() {
        return IntStream.range(0, survey.size()).filter(index -> survey.exchange(index).succeeded()
                || (survey.exchange(index).fate() == Exchange.Fate.REFUSED && footprints.isWriter(index)));
    }

    /** Returns the successful requests that may change something. */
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
        return overlappable().filter(other -> footprints.conflict(index, other))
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
        IntStream.range(0, survey.size()).filter(index -> overlappable().noneMatch(other -> other == index))
                .forEach(index -> omitted.add(Leniency.Rule.ALWAYS_REFUSED.of(request(index).name())));
        Map<Set<String>, Integer> ofKinds = new HashMap<>();
        for (int[] indexes : conflicts()) {
            List<PairTrials> states = statesOf(indexes[0], indexes[1]);
            if (states.isEmpty()) {
                continue;
            }
            Set<String> kinds = new HashSet<>(List.of(kindAndEffect(indexes[0]), kindAndEffect(indexes[1])));
            int alike = ofKinds.merge(kinds, 1, Integer::sum);
            if (alike > MAX_PAIRS_OF_KINDS) {
                omitted.add(Leniency.Rule.SIMILAR_PAIR.of(states.get(0).claim().subject()));
                continue;
            }
            firstStates.add(states.get(0));
            otherStates.addAll(states.subList(1, states.size()));
        }
    }

    private String kindAndEffect(int index) {
        return survey.exchange(index).kindWithReply(request(index).kind()) + " " + survey.effectsOf(index);
    }

    /** Returns the pairs of indexes. Those that are close in the list come first, as they most likely share data. */
    private List<int[]> conflicts() {
        return overlappable().boxed()
                .flatMap(earlier -> partnersOf(earlier).filter(later -> later >= earlier)
                        .mapToObj(later -> new int[] {earlier, later}))
                .sorted(Comparator.comparingInt(indexes -> indexes[1] - indexes[0])).toList();
    }

    private List<PairTrials> statesOf(int earlier, int later) {
        ListedSend first = survey.exchange(earlier).send();
        ListedSend second = survey.exchange(later).send();
        // A request that does nothing at its own place is also overlapped in a state in which it succeeds.
        List<PairTrials> elsewhere = Stream.of(earlier, later).distinct()
                .flatMap(index -> survey.successElsewhere(index).stream()).filter(success -> success.state() != earlier)
                .map(success -> pair(survey.before(success.state()), first, second, false)).toList();
        List<PairTrials> states = new ArrayList<>(List.of(pair(survey.before(earlier), first, second, false)));
        // The first state is tried first. Two equal requests would both be refused at their own place.
        int positionOfElsewhere = earlier == later ? 0 : 1;
        states.addAll(positionOfElsewhere, elsewhere);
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

    /** Returns a restart after each write. The first follows the last write that is no deletion. */
    private List<TrialGroup> restarts(FuzzSettings settings) {
        boolean isWanted = scope.checks.contains(SelfCheck.SURVIVES_RESTART) && canRestart(settings, scope.mayHitAll);
        Comparator<Integer> deletionsLast =
                Comparator.comparing(index -> request(index).semantics() == ListedRequest.Semantics.DELETION);
        IntStream refusedWriters = overlappable().filter(index -> !survey.exchange(index).succeeded())
                .filter(index -> !survey.effectsOf(index).isEmpty() || survey.successElsewhere(index).isPresent());
        List<Integer> writes = IntStream.concat(writers(), refusedWriters)
                .filter(index -> isWanted && !request(index).isRead()).boxed()
                .sorted(deletionsLast.thenComparing(this::followsDeletion).thenComparing(Comparator.reverseOrder()))
                .toList();
        int seconds = Math.max(RECOVERY_SECONDS, (int) TimeUnit.MILLISECONDS.toSeconds(scope.recoveryMillis));
        // A power loss may discard so much that it hides what a kill would show.
        boolean mayLosePower = settings.allows("power-loss") && scope.mayHitAll.test(NodeLoss.POWER);
        List<Restart.Stop> stops = writesFiles() && mayLosePower
                ? List.of(Restart.Stop.KILL, Restart.Stop.POWER_LOSS) : List.of(Restart.Stop.KILL);
        return writes.stream().map(index -> restartsAfter(index, stops, seconds)).toList();
    }

    static boolean canRestart(FuzzSettings settings, Predicate<NodeLoss> mayHitAll) {
        return settings.enables(Crash.KIND.id()) && settings.restarts() && mayHitAll.test(NodeLoss.PROCESS);
    }

    private boolean followsDeletion(int index) {
        return IntStream.range(0, index)
                .anyMatch(earlier -> request(earlier).semantics() == ListedRequest.Semantics.DELETION);
    }

    private boolean writesFiles() {
        return survey.run().exchanges().stream().anyMatch(Exchange::writesFile);
    }

    private TrialGroup restartsAfter(int index, List<Restart.Stop> stops, int seconds) {
        List<ListedSend> all = survey.before(survey.size());
        Claim claim = new Claim.Restarted(request(index).name());
        int state = survey.successElsewhere(index).map(ListSurvey.Success::state).orElse(index);
        List<ListedSend> rest = all.subList(state == index ? index + 1 : state, all.size());
        // Like the GETs, the queries look at the state before the rest of the list can overwrite a loss.
        List<ListedSend> later =
                rest.isEmpty() ? rest : Stream.concat(survey.reads().queries().stream(), rest.stream()).toList();
        List<ListTrial> trials = new ArrayList<>();
        for (Restart.Stop stop : stops) {
            Restart restart = new Restart(Optional.of(all.get(index)), stop, later);
            Script script = survey.script(survey.before(state), restart);
            trials.add(ListTrial.ComparedScript.of(script.with(script.waits().withHealing(seconds)), claim));
        }
        return new TrialGroup(BATCH_RUNS, trials, Optional.of(claim));
    }

    private void addBatches(Stream<TrialGroup> groups) {
        if (limits.isExplicit()) {
            groups.forEach(this::addUpToLimit);
        } else {
            addByCost(groups.toList());
        }
    }

    /** Adds a group to the last batch, unless that has the user's number of trials, or ends the awaited ones. */
    private void addUpToLimit(TrialGroup group) {
        boolean isOpen = batches.size() > awaitedBatches;
        boolean hasRoom = isOpen && batches.getLast().stream()
                .mapToInt(earlier -> earlier.trials().size()).sum() < limits.trials();
        if (!hasRoom) {
            batches.add(new ArrayList<>());
        }
        batches.getLast().add(group);
    }

    /** Begins a new batch with some groups, and a further one whenever the last is costly enough. */
    private void addByCost(List<TrialGroup> groups) {
        int runs = BATCH_RUNS;
        for (TrialGroup group : groups) {
            if (runs >= BATCH_RUNS) {
                batches.add(new ArrayList<>());
                runs = 0;
            }
            batches.getLast().add(group);
            runs += group.runs() * (survey.reset() == DataReset.START ? RUNS_PER_START : 1);
        }
    }
}
