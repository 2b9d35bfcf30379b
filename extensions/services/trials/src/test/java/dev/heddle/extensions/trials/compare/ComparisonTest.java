package dev.heddle.extensions.trials.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.extensions.trials.outcome.ClockSpan;
import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.FactSource.SourceKind;
import dev.heddle.extensions.trials.outcome.Masks;
import dev.heddle.extensions.trials.outcome.Observation;
import dev.heddle.extensions.trials.play.CallRecord;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.HoldPoint;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Perturbation.FailedCall;
import dev.heddle.extensions.trials.script.Perturbation.InOrder.Numbering;
import dev.heddle.extensions.trials.script.Perturbation.Overlap;
import dev.heddle.extensions.trials.script.Perturbation.Restart;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Finding.Weight;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallSite;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules for outcomes, on transcripts that are written by hand. */
class ComparisonTest {

    private static final ListedSend WRITE = new ListedSend("n1", "POST /x");
    private static final ListedSend READ = new ListedSend("n1", "GET /x");
    private static final ListedSend DELETE = new ListedSend("n1", "DELETE /x");
    private static final RequestList LIST = new RequestList(List.of(listed(WRITE, ListedRequest.Semantics.WRITE),
            listed(READ, ListedRequest.Semantics.READ), listed(DELETE, ListedRequest.Semantics.DELETION)));
    private static final ClockSpan SPAN = new ClockSpan(Instant.EPOCH, Instant.EPOCH, Instant.EPOCH);
    private static final int HEALING_SECONDS = 640;
    private static final Script OVERLAP = script(new Overlap(WRITE, Optional.empty(), WRITE, false));
    private static final Script RESTART = script(new Restart(Optional.of(WRITE), Restart.Stop.KILL, List.of()));

    private static ListedRequest listed(ListedSend send, ListedRequest.Semantics semantics) {
        return new ListedRequest(send.name(), send.name(), semantics, List.of("n1"), ListedRequest.Links.NONE);
    }

    private static Script script(Perturbation perturbation) {
        return Script.serial(List.of(), Script.Waits.SHORTEST.withHealing(HEALING_SECONDS)).with(perturbation);
    }

    private static Fact fact(SourceKind kind, String field, Object value) {
        String name = kind == SourceKind.READ ? READ.name() : "accounts";
        return Fact.ofDocument(new FactSource(kind, name), Map.of(field, value)).get(0);
    }

    private static Exchange exchange(ListedSend send, int status, List<HoldPoint> points) {
        return exchange(send, status, List.of(), new Exchange.Work(List.of(), points, false, List.of()));
    }

    private static Exchange exchange(ListedSend send, int status, List<Fact> reply, Exchange.Work work) {
        Exchange.Fate fate = switch (status) {
            case 200 -> Exchange.Fate.ACKNOWLEDGED;
            case 500 -> Exchange.Fate.FAILED;
            default -> Exchange.Fate.REFUSED;
        };
        return new Exchange(send, fate, status, "", new Exchange.Details(reply, work, List.of(), 0));
    }

    private static Transcript run(Transcript.Sample sample, int... statuses) {
        List<Exchange> writes = IntStream.of(statuses).mapToObj(status -> exchange(WRITE, status, List.of())).toList();
        return run(sample, writes);
    }

    private static Transcript run(Transcript.Sample sample, List<Exchange> writes) {
        return new Transcript(List.of(), writes, List.of(sample, sample), Transcript.Progress.COMPLETE);
    }

    private static Transcript.Sample sample(long seconds, Map<Fact, Integer> changes, HoldPoint... pointsOfRead) {
        return new Transcript.Sample(seconds, new Observation(changes, Observation.KnownIds.NONE, SPAN),
                List.of(exchange(READ, 200, List.of(pointsOfRead))), List.of());
    }

    private static Comparison compare(Script script, Transcript trial, Function<Script, Transcript> references) {
        return compare(LIST, script, trial, references);
    }

    private static Comparison compare(
            RequestList list, Script script, Transcript trial, Function<Script, Transcript> references) {
        Map<Script, Transcript> runs = new HashMap<>();
        Comparison comparison = new Comparison(script, trial, new Comparison.Known(list, Masks.BUILT_IN), runs);
        while (comparison.nextReference().isPresent()) {
            Script next = comparison.nextReference().get();
            runs.put(next, references.apply(next));
        }
        return comparison;
    }

    @ParameterizedTest
    @CsvSource({"2, 1, is called again", "2, 2,", "2, 0,", "1, 2, is left out"})
    void aStubThatGetsOtherCallsThanInAnySerialRunIsAQuestion(int inOverlap, int inSerialRun, String question) {
        Function<Integer, Transcript> charging = calls -> {
            Exchange.Work work = new Exchange.Work(List.of(), List.of(), false, Collections.nCopies(calls, "Bank.pay"));
            return run(sample(HEALING_SECONDS, Map.of()),
                    List.of(exchange(WRITE, 200, List.of(), work), exchange(WRITE, 200, List.of())));
        };

        List<Finding> findings =
                compare(OVERLAP, charging.apply(inOverlap), serial -> charging.apply(inSerialRun)).findings();

        assertEquals(question == null ? List.of() : List.of("QUESTION isolation Bank.pay " + question),
                findings.stream().map(finding -> finding.weight() + " " + finding.signature()).toList());
    }

    @ParameterizedTest
    @CsvSource({"false, 200, true", "false, 500, false", "true, 200, false"})
    void aWriteThatSucceedsWithoutItsCallToAStubIsAQuestion(boolean isRead, int status, boolean asks) {
        ListedSend send = isRead ? READ : WRITE;
        Transcript.Sample nothing = sample(HEALING_SECONDS, Map.of());
        Exchange paying =
                exchange(send, 200, List.of(), new Exchange.Work(List.of(), List.of(), false, List.of("Bank.pay")));
        FailedCall failed = new FailedCall(
                send, CallFault.LOST_BEFORE, "fail-call", CallId.parse("n1 -> bank pay #1").orElseThrow());

        List<Finding> findings = compare(script(failed), run(nothing, List.of(exchange(send, status, List.of()))),
                serial -> run(nothing, serial.perturbation().sends().isEmpty() ? List.of() : List.of(paying)))
                .findings();

        assertEquals(asks ? List.of("QUESTION atomicity Bank.pay is left out") : List.of(),
                findings.stream().map(finding -> finding.weight() + " " + finding.signature()).toList());
    }

    private static Optional<Weight> weightIfBothSucceed(Map<Fact, Integer> changes) {
        Transcript.Sample outcome = sample(HEALING_SECONDS, changes);
        return compare(OVERLAP, run(outcome, 200, 200), serial -> run(outcome, 200, 409)).finding()
                .map(Finding::weight);
    }

    @Test
    void twoWithdrawalsMustNotBothSucceedIfOnlyOneIsBooked() {
        assertEquals(Optional.of(Weight.FAILURE), weightIfBothSucceed(
                Map.of(fact(SourceKind.ROW, "cents", 100), -1, fact(SourceKind.ROW, "cents", 40), 1)));
    }

    @ParameterizedTest
    @CsvSource({"3, false", "1, true"})
    void aNumberFromASequenceMayHaveAGapButNoDuplicate(int second, boolean fails) {
        Comparison comparison = compare(OVERLAP, inserting(1, second),
                serial -> inserting(1, numberingOf(serial) == Numbering.SEQUENCES_ADVANCED ? 102 : 2));

        assertEquals(fails, comparison.finding().isPresent());
    }

    @ParameterizedTest
    @CsvSource({"1 3, 1 2, 3 4, false", "INV-09 INV-11, INV-09 INV-10, INV-11 INV-12, false",
        "xa xc, xa xb, xc xd, false", "1 1, 1 2, 3 4, true", "1 3, 1 2, 1 2, true", "25 75, 25 50, 75 100, true"})
    void aCounterInMemoryMayHaveAGapButABalanceMayNot(String trial, String serial, String advanced, boolean fails) {
        Function<String, Transcript> inserting = values -> inserting((Object[]) values.split(" "));

        Comparison comparison = compare(OVERLAP, inserting.apply(trial),
                order -> inserting.apply(numberingOf(order) == Numbering.COUNTERS_ADVANCED ? advanced : serial));

        assertEquals(fails, comparison.finding().isPresent());
    }

    @Test
    void aSequenceInATableMaySkipAValue() {
        IntFunction<Transcript> reaching =
                next -> run(sample(HEALING_SECONDS, Map.of(fact(SourceKind.ROW, "next_val", next), 1)), 200, 200);

        assertEquals(Optional.empty(), compare(OVERLAP, reaching.apply(4), serial -> reaching.apply(3)).finding());
    }

    private static Numbering numberingOf(Script order) {
        return order.perturbation() instanceof Perturbation.InOrder serial ? serial.numbering() : Numbering.UNCHANGED;
    }

    private static Transcript inserting(Object... numbers) {
        Map<Fact, Integer> rows = new HashMap<>();
        for (Object number : numbers) {
            rows.merge(fact(SourceKind.ROW, "number", number), 1, Integer::sum);
        }
        return run(sample(HEALING_SECONDS, rows), 200, 200);
    }

    @Test
    void anOverlapIsNotToBlameForARequestThatFailsOnItsOwn() {
        Transcript.Sample nothing = sample(HEALING_SECONDS, Map.of());
        assertTrue(compare(OVERLAP, run(nothing, 500, 500), serial -> run(nothing, 500, 500)).failsOnItsOwn(WRITE));
        assertFalse(compare(OVERLAP, run(nothing, 500, 200), serial -> run(nothing, 200, 500)).failsOnItsOwn(WRITE));
    }

    @Test
    void twoEqualRequestsMustNotBothSucceedEvenIfTheRowsAreRight() {
        assertEquals(Optional.of(Weight.FAILURE), weightIfBothSucceed(Map.of(fact(SourceKind.ROW, "used", true), 1)));
    }

    @Test
    void twoDeletionsMayBothSucceedAndThatIsCounted() {
        IntFunction<Transcript> ending = status -> run(sample(HEALING_SECONDS, Map.of()),
                List.of(exchange(DELETE, 200, List.of()), exchange(DELETE, status, List.of())));

        Comparison comparison = compare(script(new Overlap(DELETE, Optional.empty(), DELETE, false)), ending.apply(200),
                serial -> ending.apply(404));

        assertEquals(Optional.empty(), comparison.finding());
        assertEquals(List.of(Leniency.Rule.DOUBLE_DELETION.of("DELETE /x with DELETE /x")), comparison.leniencies());
    }

    @ParameterizedTest
    @CsvSource({"done, false", "50, true"})
    void aPostThatOnlyRemovesIsADeletionUnlessItsCallerGetsSomething(String result, boolean fails) {
        Transcript.Sample removed = sample(HEALING_SECONDS, Map.of(fact(SourceKind.ROW, "code", "spring"), -1));
        Exchange success = exchange(WRITE, 200, List.of(fact(SourceKind.REPLY, "result", result)),
                Exchange.Work.NONE);

        Comparison comparison = compare(OVERLAP, run(removed, List.of(success, success)),
                serial -> serial.perturbation().sends().isEmpty() ? run(sample(HEALING_SECONDS, Map.of()))
                        : run(removed, List.of(success, exchange(WRITE, 404, List.of()))));

        assertEquals(fails, comparison.finding().isPresent());
    }

    @Test
    void aRequestThatIsAlwaysRefusedCannotBeLeftOut() {
        IntFunction<Transcript> counting = attempts -> run(
                sample(HEALING_SECONDS, Map.of(fact(SourceKind.ROW, "failed_logins", attempts), 1)), 401, 401);

        Comparison comparison = compare(
                OVERLAP, counting.apply(1), serial -> counting.apply(SerialOrders.slotsOf(serial).size()));

        assertEquals(Optional.of(Weight.FAILURE), comparison.finding().map(Finding::weight));
    }

    private static Transcript replying(boolean choosesAtRandom, Object... numbers) {
        FactSource reply = new FactSource(SourceKind.REPLY, WRITE.name());
        Exchange.Work work = new Exchange.Work(List.of(), List.of(), choosesAtRandom, List.of());
        return run(sample(HEALING_SECONDS, Map.of()), Stream.of(numbers)
                .map(number -> exchange(WRITE, 200, Fact.ofDocument(reply, Map.of("number", number)), work)).toList());
    }

    @ParameterizedTest
    @CsvSource({"2, 1, false", "2, 2, true"})
    void theRepliesToWritesAreCompared(int first, int second, boolean fails) {
        assertEquals(fails,
                compare(OVERLAP, replying(false, first, second), serial -> replying(false, 1, 2)).finding()
                        .isPresent());
    }

    @ParameterizedTest
    @CsvSource({"1, 3, 4, 0, false", "4, 4, 4, 0, true", "1, 2, 4, 0, true", "2, 2, 1, 3, true", "-1, 5, 4, 0, true"})
    void twoRepliesMayDivideTheWorkThatOneDoesAloneAndThatIsCounted(
            int first, int second, int serialFirst, int serialSecond, boolean fails) {
        Comparison comparison =
                compare(OVERLAP, replying(false, first, second), serial -> replying(false, serialFirst, serialSecond));

        assertEquals(fails, comparison.finding().isPresent());
        assertEquals(!fails, comparison.leniencies().contains(Leniency.Rule.DIVIDED_WORK.of("POST /x: number")));
    }

    @ParameterizedTest
    @CsvSource({"9, false", "1000, true"})
    void anOutcomeFailsOnlyIfNoRandomChoiceHasIt(int variationWithOtherChoice, boolean fails) {
        Comparison comparison = compare(OVERLAP, replying(true, "ann", "bob"), serial -> replying(
                true, "ann",
                serial.waits().variation().shiftSeconds() == Script.Waits.SHIFT_SECONDS + variationWithOtherChoice
                        ? "bob" : "ann"));

        assertEquals(fails, comparison.finding().isPresent());
    }

    @ParameterizedTest
    @CsvSource({"2, true", "1000, false"})
    void aFieldWithFewRandomValuesIsNotMasked(int choices, boolean fails) {
        Comparison comparison = compare(OVERLAP, replying(true, -1, -1),
                serial -> replying(true, 0, serial.waits().variation().shiftSeconds() % choices));

        assertEquals(fails, comparison.finding().isPresent());
    }

    @ParameterizedTest
    @CsvSource({"21, false", "1, true"})
    void aNumberIsADurationIfItGrowsWithTheHold(int withLongerHold, boolean fails) {
        Script held = script(new Overlap(WRITE, Optional.of(new HoldPoint.AtLine("Search.java:7", 1)), WRITE, false));

        Comparison comparison = compare(held, replying(false, 1, 0), other -> {
            if (other.perturbation() instanceof Perturbation.ProlongedOverlap) {
                return replying(false, withLongerHold, 0);
            }
            return replying(false, other.equals(held) ? 1 : 0, 0);
        });

        assertEquals(fails, comparison.finding().isPresent());
    }

    private static Finding findingIfOnlyTheTrialHas(Fact... extra) {
        Map<Fact, Integer> serial = Map.of(fact(SourceKind.EVENT, "cents", 500), 1);
        Map<Fact, Integer> trial = new HashMap<>(serial);
        Stream.of(extra).forEach(fact -> trial.merge(fact, 1, Integer::sum));
        return compare(OVERLAP, run(sample(HEALING_SECONDS, trial), 200, 200),
                order -> run(sample(HEALING_SECONDS, serial), 200, 200)).finding().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"PRIVATE_STATE, QUESTION", "SELECTED_STATE, FAILURE", "EVENT, FAILURE", "CALL, FAILURE"})
    void onlyWhatOthersCanSeeFails(SourceKind kind, Weight weight) {
        assertEquals(weight, findingIfOnlyTheTrialHas(fact(kind, "cents", 500)).weight());
    }

    @Test
    void aChargeWithItsRefundIsAQuestion() {
        assertEquals(Weight.QUESTION, findingIfOnlyTheTrialHas(
                fact(SourceKind.EVENT, "cents", 500), fact(SourceKind.EVENT, "cents", -500)).weight());
    }

    @Test
    void twoFailuresThatDifferOnlyInAReplyHaveDifferentSignatures() {
        Fact row = fact(SourceKind.ROW, "cents", 1);
        Finding accepted = findingIfOnlyTheTrialHas(row);
        Finding other = findingIfOnlyTheTrialHas(row, fact(SourceKind.REPLY, "price", 0));

        assertEquals(accepted.violation().signature(), other.violation().signature());
        assertNotEquals(accepted.signature(), other.signature());
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    void aLostWriteCountsEvenIfItRestoresTheInitialValueUnlessAnyStartChangesThat(int afterIdleStart, boolean isLost) {
        IntFunction<Transcript> showing =
                items -> run(sample(HEALING_SECONDS, Map.of(fact(SourceKind.READ, "items", items), 1)), 200);

        Comparison comparison = compare(RESTART, showing.apply(3), serial -> showing
                .apply(serial.perturbation() instanceof Restart idle && idle.send().isEmpty() ? afterIdleStart : 0));

        assertEquals(isLost, comparison.finding().isPresent());
    }

    @Test
    void anOverlapTestsNothingIfItsRequestsAreAlwaysRefused() {
        Transcript.Sample nothing = sample(HEALING_SECONDS, Map.of());
        assertTrue(compare(OVERLAP, run(nothing, 401, 401), serial -> run(nothing, 401, 401)).isVacuous());
        assertFalse(compare(OVERLAP, run(nothing, 409, 409), serial -> run(nothing, 200, 200)).isVacuous());
    }

    @ParameterizedTest
    @CsvSource({"640, FAILURE", "160, QUESTION"})
    void aStaleReadFailsOnlyIfItHadTheTimeToHeal(long seconds, Weight weight) {
        Function<String, Transcript> showing = name -> run(sample(seconds,
                Map.of(fact(SourceKind.ROW, "name", "new"), 1, fact(SourceKind.READ, "name", name), 1)), 200, 200);

        Comparison comparison = compare(OVERLAP, showing.apply("old"), serial -> showing.apply("new"));

        assertEquals(Optional.of(weight), comparison.finding().map(Finding::weight));
    }

    @ParameterizedTest
    @CsvSource({"151, false", "51, true"})
    void aNumberMaySkipAtARestartOnlyIfASequenceFillsIt(int withSkippedSequences, boolean isLost) {
        Script script = script(new Restart(Optional.of(WRITE), Restart.Stop.KILL, List.of(WRITE)));

        Comparison comparison = compare(script, replying(false, 1, 51), serial -> {
            boolean skips =
                    serial.perturbation() instanceof Restart other && other.stop() == Restart.Stop.KILL_AND_SKIP;
            return replying(false, 1, skips ? withSkippedSequences : 2);
        });

        assertEquals(isLost, comparison.finding().isPresent());
    }

    @Test
    void aRefusedRequestMustNotHaveTakenEffect() {
        IntFunction<Transcript.Sample> rows =
                count -> sample(HEALING_SECONDS, Map.of(fact(SourceKind.ROW, "sales", count), 1));

        Comparison comparison = compare(OVERLAP, run(rows.apply(2), 200, 409),
                serial -> run(rows.apply(serial.perturbation().sends().size()), 200, 200));

        assertEquals(Optional.of("atomicity"), comparison.finding().map(finding -> finding.violation().invariant()));
    }

    private static Optional<Weight> weightOfLostTotal(HoldPoint... pointsOfRead) {
        IntFunction<Transcript> showing = total -> run(sample(HEALING_SECONDS,
                Map.of(fact(SourceKind.EVENT, "amount", 12), 1, fact(SourceKind.READ, "total", total), 1),
                pointsOfRead), 200);
        return compare(RESTART, showing.apply(0),
                serial -> showing.apply(serial.perturbation().sends().isEmpty() ? 0 : 12))
                .finding().map(Finding::weight);
    }

    @Test
    void anActorMustRecoverWhatItComputesFromEvents() {
        assertEquals(Optional.of(Weight.FAILURE), weightOfLostTotal(new HoldPoint.AtMessage("n1/account", "Get", 1)));
    }

    @Test
    void aCounterBesideAJournalMayBeLost() {
        assertEquals(Optional.of(Weight.QUESTION), weightOfLostTotal());
    }

    @Test
    void aQuestionCoversItsPlacesWithAnyValuesButNoOtherPlace() {
        Finding asked = findingIfOnlyTheTrialHas(fact(SourceKind.PRIVATE_STATE, "misses", 1));
        Finding again = findingIfOnlyTheTrialHas(fact(SourceKind.PRIVATE_STATE, "misses", 2));
        Finding other = findingIfOnlyTheTrialHas(stored(SourceKind.PRIVATE_STATE, "ledger"));
        assertEquals(asked.signature(), again.signature());
        assertNotEquals(asked.signature(), other.signature());
        assertNotEquals(asked.exactly().signature(), again.exactly().signature());
    }

    @Test
    void aCounterThatIsLostHidesNoLaterServerError() {
        Script script = script(new Restart(Optional.of(WRITE), Restart.Stop.KILL, List.of(WRITE)));
        IntFunction<Transcript.Sample> showing = hits -> sample(HEALING_SECONDS,
                Map.of(stored(SourceKind.ROW, "orders"), 1, fact(SourceKind.READ, "hits", hits), 1));
        Comparison comparison = compare(script, run(showing.apply(0), 200, 500),
                serial -> run(showing.apply(serial.perturbation().sends().size()), 200, 200));
        assertEquals(List.of(Weight.QUESTION, Weight.FAILURE),
                comparison.findings().stream().map(Finding::weight).toList());
    }

    private static Fact stored(SourceKind kind, String name) {
        return Fact.ofDocument(new FactSource(kind, name), Map.of("text", name)).get(0);
    }

    /** Returns a run with the given statuses, whose outcome has a fact for each word such as {@code ROW:orders}. */
    private static Transcript leaving(long seconds, String facts, String statuses) {
        Map<Fact, Integer> outcome = new HashMap<>(Map.of(fact(SourceKind.READ, "shown", facts.contains("READ")), 1));
        Stream.of(facts.split(" ")).filter(word -> word.contains(":")).map(word -> word.split(":"))
                .forEach(parts -> outcome.merge(stored(SourceKind.valueOf(parts[0]), parts[1]), 1, Integer::sum));
        return run(sample(seconds, outcome), Stream.of(statuses.split(" ")).mapToInt(Integer::parseInt).toArray());
    }

    /** The word READ means that a read shows the request. Clients can read events, but none of these tables. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            nothing stored  | FAILURE  | 640 | 200 200 | ROW:a           | ROW:a ROW:a     | -       | ROW:a
            too little time | QUESTION | 160 | 200 200 | ROW:a           | ROW:a ROW:a     | -       | ROW:a
            read lacks part | FAILURE  | 640 | 200 200 | ROW:a ROW:b READ | -              | ROW:a   | -
            best effort     | QUESTION | 640 | 200 200 | ROW:a ROW:b     | -               | ROW:a   | -
            marked failed   | QUESTION | 640 | 200 200 | ROW:a READ      | -               | ROW:err | -
            dead worker     | FAILURE  | 640 | 200 200 | CALL:a          | CALL:a CALL:a   | ROW:job | ROW:job ROW:job
            one stuck job   | QUESTION | 640 | 200 200 | CALL:a          | CALL:a CALL:a   | ROW:job | ROW:job CALL:a
            partial import  | QUESTION | 640 | 500 200 | EVENT:a EVENT:b | EVENT:a EVENT:b | EVENT:a | EVENT:a EVENT:b
            """)
    void aFaultFailsOnlyIfAnEffectIsLostForGood(String story, Weight weight, long seconds, String statuses,
            String once, String twice, String withFault, String resent) {
        assertEquals(weight, weightOfFault(statuses, List.of(),
                (facts, replies) -> leaving(seconds, facts, replies), List.of(once, twice, withFault, resent)), story);
    }

    /** The request fails, and its retry changes nothing. It calls the given peers. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            hole                       | FAILURE  | 500 409 | db db     | EVENT:a EVENT:b READ        | EVENT:a
            hole after a success       | FAILURE  | 500 200 | db db     | EVENT:a EVENT:b READ        | EVENT:a
            unread table               | QUESTION | 500 409 | db db     | EVENT:a ROW:log READ        | EVENT:a
            event that nothing shows   | QUESTION | 500 409 | db db     | EVENT:a EVENT:viewed        | EVENT:a
            burnt token                | QUESTION | 500 409 | db db     | ROW:a EVENT:b READ          | ROW:a
            rest of an import          | QUESTION | 500 409 | db db     | EVENT:a EVENT:a READ        | EVENT:a
            notification at most once  | QUESTION | 500 409 | db mail   | EVENT:a CALL:b              | EVENT:a
            best-effort notification   | QUESTION | 500 200 | db mail   | EVENT:a CALL:b              | EVENT:a
            best-effort queue for mail | QUESTION | 500 200 | db db     | EVENT:a CALL:b              | EVENT:a
            record of a notification   | QUESTION | 500 200 | db db     | EVENT:a CALL:b EVENT:c READ | EVENT:a
            preview from a partner     | QUESTION | 500 409 | db web db | EVENT:a EVENT:b READ        | EVENT:a
            """)
    void aFailedRequestFailsOnlyIfOneTransactionCouldHaveStoredWhatClientsMiss(
            String story, Weight weight, String statuses, String peers, String whole, String part) {
        List<CallRecord> calls = Stream.of(peers.split(" ")).map(peer -> {
            CallId id = new CallId(new CallId.Route("n1", peer, "call"), 1, WRITE.name(), List.of());
            return new CallRecord(id, new CallSite(id, CallPurpose.Consequence.VISIBLE, "", 0), "", false, Map.of());
        }).toList();

        assertEquals(weight, weightOfFault(statuses, calls,
                (facts, replies) -> leaving(HEALING_SECONDS, facts, replies), List.of(whole, whole, part, part)),
                story);
    }

    /** @param facts the facts after one request, after two, after the fault, and after the fault and another request */
    private static Weight weightOfFault(String statuses, List<CallRecord> calls,
            BiFunction<String, String, Transcript> leaving, List<String> facts) {
        String[] replies = statuses.split(" ");
        Exchange success = exchange(WRITE, 200, List.of(), new Exchange.Work(calls, List.of(), false, List.of()));
        FailedCall failed = new FailedCall(
                WRITE, CallFault.LOST_BEFORE, "fail-call", CallId.parse("n1 -> db insert #1").orElseThrow());
        Comparison comparison = compare(script(failed), leaving.apply(facts.get(2), replies[0]), other -> {
            if (other.perturbation() instanceof Perturbation.ResentAfter) {
                return leaving.apply(facts.get(3), statuses);
            }
            return switch (other.perturbation().sends().size()) {
                case 0 -> run(leaving.apply("-", "200").last());
                case 1 -> run(leaving.apply(facts.get(0), "200").last(), List.of(success));
                default -> leaving.apply(facts.get(1), "200 " + replies[1]);
            };
        });
        return comparison.finding().orElseThrow().weight();
    }

    @ParameterizedTest
    @CsvSource({"Unavailable[], ", "Saved[], FAILURE"})
    void anActorThatStoresNothingMustNotGiveItsUsualReply(String reply, Weight weight) {
        ListedRequest ask = listed(WRITE, ListedRequest.Semantics.ASK);
        Function<String, List<Exchange>> replying = text -> List.of(new Exchange(WRITE, Exchange.Fate.ACKNOWLEDGED, 0,
                text, new Exchange.Details(List.of(), Exchange.Work.NONE, List.of(), 0)));
        Transcript.Sample nothing = sample(HEALING_SECONDS, Map.of());
        Transcript saved = run(sample(HEALING_SECONDS, Map.of(stored(SourceKind.EVENT, "a"), 1)),
                replying.apply("Saved[]"));
        FailedCall failed = new FailedCall(
                WRITE, CallFault.LOST_BEFORE, "fail-call", CallId.parse("n1 persist #1").orElseThrow());
        Comparison comparison = compare(new RequestList(List.of(ask)), script(failed),
                run(nothing, replying.apply(reply)), other -> switch (other.perturbation().sends().size()) {
                    case 0 -> run(nothing);
                    case 1 -> saved;
                    default -> Transcript.UNFINISHED;
                });
        assertEquals(Optional.ofNullable(weight), comparison.finding().map(Finding::weight));
    }
}
