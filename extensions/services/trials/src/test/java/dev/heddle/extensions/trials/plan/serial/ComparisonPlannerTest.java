package dev.heddle.extensions.trials.plan.serial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.Masks;
import dev.heddle.extensions.trials.play.CallRecord;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.SweepLimits;
import dev.heddle.harness.search.trial.Priority;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallSite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The plans for a shop whose requests each make one call, and either write a table or only read. */
class ComparisonPlannerTest {
    private final List<ListedRequest> requests = new ArrayList<>();
    private final List<Exchange> exchanges = new ArrayList<>();
    private final Map<Integer, Set<FactSource>> effects = new HashMap<>();
    private final Map<Integer, ListSurvey.Success> elsewhere = new HashMap<>();

    private Set<SelfCheck> checks = Set.copyOf(SelfCheck.OF_OUTCOMES);
    private SweepLimits limits = SweepLimits.defaultFor(Limits.DEFAULT, Integer.MAX_VALUE);

    private void write(String name, String table) {
        effects.put(requests.size(), Set.of(new FactSource(FactSource.SourceKind.ROW, table)));
        add(name, ListedRequest.Semantics.WRITE, "update " + table, CallPurpose.Consequence.VISIBLE);
    }

    private void read(String name, String table) {
        add(name, ListedRequest.Semantics.READ, "select from " + table, CallPurpose.Consequence.NONE);
    }

    private void add(String name, ListedRequest.Semantics semantics, String sql, CallPurpose.Consequence consequence) {
        requests.add(new ListedRequest(name, name, semantics, List.of("n1"), ListedRequest.Links.NONE));
        CallId id = new CallId(new CallId.Route("n1", "db", sql), 1, name, List.of());
        Map<CallFault, List<String>> moves = new EnumMap<>(CallFault.class);
        Stream.of(CallFault.values()).forEach(fault -> moves.put(fault, List.of()));
        moves.put(CallFault.CRASH_AFTER, List.of("crash"));
        CallRecord call = new CallRecord(id, new CallSite(id, consequence, "", 0), sql, false, moves);
        exchanges.add(new Exchange(new ListedSend("n1", name), Exchange.Fate.ACKNOWLEDGED, 200, "",
                new Exchange.Details(List.of(), new Exchange.Work(List.of(call), List.of(), false, List.of()),
                        List.of(), 0)));
    }

    private ComparisonPlanner planner() {
        Workload workload = new Workload() {
            @Override
            public Draw next(int count, Rng rng) {
                return new Draw(requests.get(0).name());
            }

            @Override
            public RequestList requestList() {
                return new RequestList(requests);
            }
        };
        Script serial = Script.serial(exchanges.stream().map(Exchange::send).toList(), Script.Waits.SHORTEST);
        ListSurvey survey = new ListSurvey(new SerialRun(serial, new Outcome.Passed(), exchanges), Masks.BUILT_IN,
                new ListSurvey.Resetting(DataReset.ROWS, Duration.ZERO),
                new ListSurvey.Reads(List.of(), Set.of(), List.of(), List.of()),
                new ListSurvey.Writes(effects, elsewhere, Ledger.EMPTY, false));
        FuzzSettings settings =
                new FuzzSettings(workload, 1, -1, Set.of(Crash.KIND), Map.of(), FuzzSettings.ROLLOUT_GAP, limits);
        return new ComparisonPlanner(survey, settings, new ComparisonPlanner.Scope(checks, 0, false, _ -> true));
    }

    private List<String> required(Class<? extends Claim> type) {
        return planner().plannedTrials().required(type).map(Claim::subject).toList();
    }

    @Test
    void onlyWritesThatConflictMustOverlap() {
        write("pay", "wallets");
        write("refund", "wallets");
        write("rename", "users");
        read("balance", "wallets");
        assertEquals(List.of("pay with pay", "pay with refund", "refund with refund", "rename with rename"),
                required(Claim.Overlapped.class));
    }

    @Test
    void aPassNeedsARestartAndOneFaultAtEachCall() {
        write("pay", "wallets");
        read("balance", "wallets");
        assertEquals(List.of("restart after pay"), required(Claim.Restarted.class));
        assertEquals(List.of("n1 -> db: update wallets for pay", "n1 -> db: select from wallets for balance"),
                required(Claim.CallFails.class));
    }

    @Test
    void aSkippedCheckHasNoTrials() {
        write("pay", "wallets");
        checks = Set.of(SelfCheck.ATOMICITY);
        assertEquals(List.of(), required(Claim.Overlapped.class));
        assertEquals(List.of(), required(Claim.Restarted.class));
    }

    @Test
    void theUsersNumberOfTrialsSetsTheSizeOfABatch() {
        write("pay", "wallets");
        write("rename", "users");
        limits = SweepLimits.ofTrials(1000, Integer.MAX_VALUE);
        assertEquals(List.of(Priority.AWAITED, Priority.OPTIONAL),
                List.of(planner().priority(0), planner().priority(1)));
        assertEquals(Optional.empty(), planner().batch(2));

        limits = SweepLimits.ofTrials(1, Integer.MAX_VALUE);
        assertEquals(1, planner().batch(0).orElseThrow().trials().size());
    }

    @Test
    void theOverlapsFollowFromASerialOrder() {
        write("pay", "wallets");
        ListTrial.Probe probe = (ListTrial.Probe) planner().batch(0).orElseThrow().trials().get(0);
        assertInstanceOf(Perturbation.InOrder.class, probe.script().perturbation());

        List<ListTrial> overlaps = probe.followUps().apply(Transcript.UNFINISHED);

        assertEquals(List.of("pay at the same time as pay"),
                overlaps.stream().map(trial -> TrialWords.of(((ListTrial.ComparedScript) trial).script())).toList());
    }

    @Test
    void aPassNeedsARestartAfterEachWrite() {
        write("pay", "wallets");
        write("rename", "users");
        assertEquals(List.of("restart after pay", "restart after rename"), required(Claim.Restarted.class));
    }

    /** Makes the last request one that is refused before it has made a call. Returns its success. */
    private Exchange refuseLast() {
        Exchange success = exchanges.remove(exchanges.size() - 1);
        effects.put(exchanges.size(), Set.of());
        exchanges.add(new Exchange(success.send(), Exchange.Fate.REFUSED, 409, "",
                new Exchange.Details(List.of(), Exchange.Work.NONE, List.of(), 0)));
        return success;
    }

    @Test
    void aRefusedRequestIsPairedIfItSucceedsInAnotherState() {
        write("ann leaves", "doctors");
        write("bob leaves", "doctors");
        elsewhere.put(1, new ListSurvey.Success(0, refuseLast()));
        assertEquals(List.of("ann leaves with ann leaves", "ann leaves with bob leaves", "bob leaves with bob leaves"),
                required(Claim.Overlapped.class));
    }

    @Test
    void aRequestThatIsAlwaysRefusedIsCounted() {
        write("pay", "wallets");
        refuseLast();
        assertEquals(Set.of(Leniency.Rule.ALWAYS_REFUSED.of("pay")), planner().plannedTrials().leniencies());
    }
}
