package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.play.CallRecord;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.HoldPoint;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation.InOrder;
import dev.heddle.extensions.trials.script.Perturbation.Overlap;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.search.ledger.Claim;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The overlaps of two requests in one state. Each request is held at each of its points while the other runs, and both
 * are also sent at once. The serial orders in that state show the points.
 */
record PairTrials(ComparisonPlanner plan, List<ListedSend> setup, Overlap pair) {
    /** The most points at which one request is held. A loop may have any number. */
    private static final int MAX_POINTS = 16;

    /** The estimated number of holds of one request. */
    private static final int TYPICAL_HOLDS = 4;

    /** The overlaps that a group covers. If each needs a start, all pairs get one before any gets more. */
    enum Selection {
        ALL,
        LIKELIEST,
        REST
    }

    Claim claim() {
        return new Claim.Overlapped(pair.first().name(), pair.second().name());
    }

    boolean isPossible() {
        return plan.survey.script(setup, pair).firstImpossible(plan.list).isEmpty();
    }

    TrialGroup group(Selection selection) {
        int runs = 2 + (selection == Selection.LIKELIEST ? 1 : directions().size() * TYPICAL_HOLDS);
        boolean isDearerThanOthers = !isCheap() && plan.survey.reset() == DataReset.ROWS;
        return new TrialGroup(isDearerThanOthers ? runs * ComparisonPlanner.RUNS_PER_START : runs,
                probes(selection), Optional.empty());
    }

    /** Returns true unless each trial needs a start. */
    boolean isCheap() {
        Script script = plan.survey.script(setup, pair);
        return script.stateless() || (plan.survey.reset() == DataReset.NEW_VALUES && !script.traits().restartsAtEnd());
    }

    /** Returns the serial orders from which the overlaps follow. */
    List<ListTrial> probes(Selection selection) {
        List<ListTrial> probes = new ArrayList<>();
        for (Overlap direction : directions()) {
            boolean isFirst = direction.equals(pair);
            if (isFirst || selection != Selection.LIKELIEST) {
                Script serial = plan.survey.script(setup, direction).with(new InOrder(direction.slots()));
                probes.add(new ListTrial.Probe(
                        serial, transcript -> select(overlaps(direction, transcript), isFirst, selection)));
            }
        }
        return probes;
    }

    private List<Overlap> directions() {
        if (pair.first().command().equals(pair.second().command())) {
            return List.of(pair);
        }
        Overlap reversed = new Overlap(/* first= */ pair.second(), Optional.empty(), /* second= */ pair.first(), false);
        return List.of(pair, reversed);
    }

    private List<ListTrial> select(List<Overlap> overlaps, boolean isFirst, Selection selection) {
        int likeliest = isFirst ? Math.min(1, overlaps.size()) : 0;
        List<Overlap> chosen = switch (selection) {
            case ALL -> overlaps;
            case LIKELIEST -> overlaps.subList(0, likeliest);
            case REST -> overlaps.subList(likeliest, overlaps.size());
        };
        return chosen.stream()
                .<ListTrial>map(overlap -> ListTrial.ComparedScript.of(plan.survey.script(setup, overlap), claim()))
                .toList();
    }

    /** Returns the overlaps in which one request comes first, the likeliest to fail first. */
    private List<Overlap> overlaps(Overlap direction, Transcript serial) {
        List<Overlap> overlaps = new ArrayList<>();
        if (serial.isComplete()) {
            points(serial.compared().get(0).details(), direction.second())
                    .forEach(point -> overlaps.add(direction.holding(Optional.of(point))));
        }
        if (direction.equals(pair)) {
            overlaps.add(direction);
        }
        return overlaps;
    }

    private List<HoldPoint> points(Exchange.Details held, ListedSend other) {
        List<CallRecord> calls = held.calls().stream().filter(CallRecord::isOfRequest).toList();
        int otherIndex = plan.survey.indexOf(other);
        Predicate<CallRecord> matters =
                call -> call.changesPeer() || plan.footprints.isAffected(call.statement(), otherIndex);
        // A race lies between two statements that the other request affects. The second may only fill in the reply.
        Predicate<HoldPoint> opensWindow = point -> point instanceof HoldPoint.AtCall at && at.isReply()
                && calls.stream().filter(call -> call.id().equals(at.call())).anyMatch(matters)
                && calls.stream().dropWhile(call -> !call.id().equals(at.call())).skip(1).anyMatch(matters);
        if (plan.survey.script(setup, pair).stateless()) {
            // Without state in memory, any other point is equivalent to one of these, or to a serial order.
            return held.points().stream().filter(opensWindow).limit(MAX_POINTS).toList();
        }
        return held.points().stream().filter(point -> !isHousekeeping(point, calls))
                .sorted(Comparator.comparing((HoldPoint point) -> !opensWindow.test(point))
                        .thenComparingInt(PairTrials::rank))
                .limit(MAX_POINTS).toList();
    }

    /** Returns true for the calls with which a driver opens and tests its connections. */
    private static boolean isHousekeeping(HoldPoint point, List<CallRecord> calls) {
        return point instanceof HoldPoint.AtCall at && calls.stream()
                .anyMatch(call -> call.id().equals(at.call()) && call.isHousekeeping());
    }

    private static int rank(HoldPoint point) {
        if (point instanceof HoldPoint.AtCall at) {
            return at.isReply() ? 0 : 2;
        }
        return point instanceof HoldPoint.AtMessage ? 1 : 3;
    }
}
