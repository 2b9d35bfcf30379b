package dev.heddle.harness.run.compare;

import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.script.Perturbation.InOrder;
import dev.heddle.harness.inject.script.Perturbation.Overlap;
import dev.heddle.harness.inject.script.Perturbation.Slot;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Finding.Weight;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.outcome.FactSource;
import dev.heddle.harness.invariant.outcome.FieldPath;
import dev.heddle.harness.invariant.outcome.Observation;
import dev.heddle.harness.invariant.outcome.OutcomeDiff;
import dev.heddle.harness.run.compare.ComparedRun.Headline;
import dev.heddle.harness.run.script.Exchange;
import dev.heddle.harness.run.script.Transcript;
import dev.heddle.harness.support.text.RequestKinds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rule for two requests that overlap: once they have settled, their outcome is that of a serial order, from which
 * refused requests may be left out. See ACIDRain (Warszawski and Bailis, SIGMOD 2017).
 */
final class Isolation extends SerialOrders {
    /** The further observations that a job may need for two requests. Each comes after twice the time of the last. */
    private static final int BACKLOG_MOMENTS = 2;

    /** The time between two replies below which they count as simultaneous, so that trials share a reference. */
    private static final Duration SHORTEST_GAP = Duration.ofMillis(10);

    private final List<Slot> slots = new ArrayList<>();

    Isolation(ComparedRun run, Overlap overlap) {
        super(run);
        for (int i = 0; i < overlap.slots().size(); i++) {
            slots.add(overlap.slots().get(i).withCapture(run.compared().get(i).succeeded()));
        }
    }

    @Override
    public List<Script> references() {
        Slot first = slots.get(0);
        Slot second = slots.get(1);
        List<List<Slot>> orders = new ArrayList<>(List.of(slots));
        if (orderMatters()) {
            orders.add(List.of(second, first));
        }
        if (mayBeRefused(first)) {
            orders.add(List.of(second));
        }
        if (mayBeRefused(second)) {
            orders.add(List.of(first));
        }
        if (mayBeRefused(first) && mayBeRefused(second)) {
            orders.add(List.of());
        }
        return orders.stream().map(this::inOrder).toList();
    }

    /** A service with a short timer acts differently on a request that follows at once. That needs no overlap. */
    @Override
    public List<Script> retimedReferences() {
        Duration between = Duration.ofNanos(
                run.compared().get(0).details().replyNanos() - run.compared().get(1).details().replyNanos()).abs();
        Duration pace = Duration.ofSeconds(run.script().waits().pace());
        Duration gap = between.compareTo(SHORTEST_GAP) < 0 ? Duration.ZERO : Collections.min(List.of(between, pace));
        return references().stream().map(SerialOrders::slotsOf).filter(order -> order.size() == slots.size())
                .map(order -> run.script().with(new InOrder(order).withGap(gap))).toList();
    }

    private boolean orderMatters() {
        ListedRequest.Links links = run.list().get(slots.get(0).send().command()).links();
        boolean differ = !slots.get(0).send().equals(slots.get(1).send());
        return differ || links.captures() || links.hasUniqueValues();
    }

    /** Returns true if the references must include the orders without a request. */
    private boolean mayBeRefused(Slot slot) {
        return !exchangeOf(slot).succeeded() || !run.semanticsOf(slot.send()).isHttp();
    }

    private Exchange exchangeOf(Slot slot) {
        return run.compared().get(slots.indexOf(slot));
    }

    /** Actors have no status codes. A kind of reply that a command never gets in a serial order counts as a refusal. */
    private boolean isRefused(Exchange exchange, References references) {
        if (!exchange.succeeded() || run.semanticsOf(exchange.send()).isHttp()) {
            return !exchange.succeeded();
        }
        boolean knowsAllOrders = references.runs().size() == references().size();
        return knowsAllOrders && references.runs().values().stream().flatMap(serial -> serial.compared().stream())
                .filter(serial -> serial.send().command().equals(exchange.send().command()))
                .noneMatch(serial -> RequestKinds.of(serial.reply()).equals(RequestKinds.of(exchange.reply())));
    }

    @Override
    protected boolean comparesReplyTo(Exchange exchange, References references) {
        return !isRefused(exchange, references);
    }

    /** Returns the references in which each request that succeeded in the trial succeeds too. */
    private List<Transcript> admissible(References references) {
        return Stream.concat(references.runs().entrySet().stream(), references.retimed().entrySet().stream())
                .filter(order -> slots.stream().allMatch(slot -> admits(order, slot, references)))
                .map(Map.Entry::getValue).toList();
    }

    private boolean admits(Map.Entry<Script, Transcript> order, Slot slot, References references) {
        if (isRefused(exchangeOf(slot), references)) {
            return true;
        }
        int position = slotsOf(order.getKey()).indexOf(slot);
        if (position < 0) {
            return false;
        }
        // A read in the middle of a write may see anything.
        return order.getValue().compared().get(position).succeeded() || isRead(slot)
                || mayBothSucceed(order.getValue(), references);
    }

    /**
     * Returns true if the requests are equal, and doing them once is as good as twice. That holds for a deletion or a
     * subscription, but not for a withdrawal.
     */
    private boolean mayBothSucceed(Transcript serial, References references) {
        if (slots.get(1).copy() == 0) {
            return false;
        }
        boolean isDuplicate = slots.get(1).valueSet() == 0;
        if (isDuplicate || run.semanticsOf(slots.get(0).send()) != ListedRequest.Semantics.WRITE) {
            return true;
        }
        Observation stored = serial.last().outcome().only(source -> source.kind().isStored());
        return references.masks().change(stored).changedAmounts().stream().allMatch(FieldPath::countsWrites);
    }

    private boolean isRead(Slot slot) {
        return run.semanticsOf(slot.send()) == ListedRequest.Semantics.READ;
    }

    @Override
    public boolean isMetBy(References references) {
        return unanswered(references).isEmpty()
                && healedAt(references).stream().anyMatch(moment -> moment <= serialLag(references)
                        || (moment <= serialLag(references) + BACKLOG_MOMENTS && isBacklog(moment - 1, references)));
    }

    /** Returns a request that has got no reply, although it gets one in each serial run. */
    private Optional<Exchange> unanswered(References references) {
        Predicate<Exchange> hangs = exchange -> exchange.fate() == Exchange.Fate.UNANSWERED;
        boolean hangsSerially = Stream.concat(references.runs().values().stream(),
                references.retimed().values().stream()).flatMap(serial -> serial.compared().stream()).anyMatch(hangs);
        return hangsSerially ? Optional.empty() : run.compared().stream().filter(hangs).findFirst();
    }

    /** Returns true if more than reads differ at a moment. If that heals soon, some background job had work left. */
    private boolean isBacklog(int moment, References references) {
        return smallestDifferenceAt(moment, admissible(references), references).sources().stream()
                .anyMatch(source -> source.kind() != FactSource.SourceKind.READ);
    }

    /** Returns the index of the moment from which on the outcome is that of a serial order, if there is one. */
    private OptionalInt healedAt(References references) {
        List<Transcript> orders = admissible(references);
        int healed = moments(references);
        while (healed > 0 && !orders.isEmpty() && smallestDifferenceAt(healed - 1, orders, references).isEmpty()) {
            healed--;
        }
        return healed == moments(references) ? OptionalInt.empty() : OptionalInt.of(healed);
    }

    /** Returns the index of the first moment at which every serial run has reached an outcome that lasts a while. */
    private int serialLag(References references) {
        int lag = 0;
        while (lag + 1 < moments(references) && anyChangesAfter(lag, references)) {
            lag++;
        }
        return lag;
    }

    private static boolean anyChangesAfter(int moment, References references) {
        return references.runs().values().stream().map(Transcript::observations).anyMatch(samples -> !references
                .masks().difference(samples.get(moment).outcome(), samples.get(moment + 1).outcome()).isEmpty());
    }

    @Override
    public Finding findingGiven(References references) {
        OptionalInt healed = healedAt(references);
        int moment = Math.max(0, healed.orElse(moments(references)) - 1);
        List<Transcript> orders = admissible(references);
        OutcomeDiff difference = smallestDifferenceAt(
                moment, orders.isEmpty() ? List.copyOf(references.runs().values()) : orders, references);
        List<String> sentences = references.runs().keySet().stream()
                .filter(order -> slots.stream()
                        .allMatch(slot -> slotsOf(order).contains(slot) || isRefused(exchangeOf(slot), references)))
                .map(order -> sentence(order, moment, references)).toList();
        String names =
                slots.stream().map(slot -> run.kindOf(slot.send())).sorted().collect(Collectors.joining(" with "));
        Optional<Exchange> unanswered = unanswered(references);
        if (unanswered.isPresent()) {
            String claim = "when " + overlapping() + ", " + unanswered.get().send().name() + " gets no reply";
            return run.finding(new Headline(SelfCheck.ISOLATION, Weight.WARNING, claim), names + " without a reply",
                    difference, sentences);
        }
        if (healed.isPresent()) {
            List<Transcript.Sample> samples = run.transcript().observations();
            String claim = "for " + samples.get(moment).seconds() + " to " + samples.get(moment + 1).seconds()
                    + " seconds after " + overlapping() + ", the outcome is that of no serial order";
            return run.finding(new Headline(SelfCheck.ISOLATION, Weight.WARNING, claim), names + " for a while",
                    difference, sentences);
        }
        if (mayStillHeal(difference) && !orders.isEmpty()) {
            String claim = "for at least " + run.transcript().last().seconds() + " seconds after " + overlapping()
                    + ", the reads are those of no serial order";
            return run.finding(new Headline(SelfCheck.ISOLATION, Weight.WARNING, claim), names + " for a while",
                    difference, sentences);
        }
        Optional<Exchange> refused = slots.stream().filter(slot -> !isRead(slot)).map(this::exchangeOf)
                .filter(exchange -> isRefused(exchange, references)).findFirst();
        if (refused.isPresent()) {
            String claim = "when " + overlapping() + ", " + refused.get().send().name() + " "
                    + refused.get().result() + ", but is left half done";
            return run.finding(new Headline(SelfCheck.ATOMICITY, Weight.WARNING, claim), names, difference, sentences);
        }
        String claim = overlapping() + (orders.isEmpty() ? " and both succeed, which they do in no serial order"
                : ", and the outcome is that of no serial order");
        return run.finding(new Headline(SelfCheck.ISOLATION, Weight.FAILURE, claim), names, difference, sentences);
    }

    /** Returns true if only copies of stored data differ, and the system was too busy to wait for them to expire. */
    private boolean mayStillHeal(OutcomeDiff difference) {
        Transcript.Sample last = run.transcript().last();
        return last.seconds() < run.script().waits().healing()
                && last.outcome().sources().stream().anyMatch(source -> source.kind().isStored())
                && difference.sources().stream().allMatch(source -> source.kind() == FactSource.SourceKind.READ);
    }

    private String overlapping() {
        String first = slots.get(0).send().name();
        String second = slots.get(1).send().name();
        return first.equals(second) ? "two requests " + first + " overlap" : first + " and " + second + " overlap";
    }

    private String sentence(Script order, int moment, References references) {
        Transcript serial = references.runOf(order);
        List<String> clauses = new ArrayList<>();
        for (Slot slot : slotsOf(order)) {
            Exchange expected = serial.compared().get(slotsOf(order).indexOf(slot));
            if (!exchangeOf(slot).endsLike(expected) && expected.status() > 0) {
                clauses.add(letterOf(slot) + " " + exchangeOf(slot).result() + ", not " + expected.status());
            }
        }
        Optional.of(differenceAt(moment, serial, references)).filter(difference -> !difference.isEmpty())
                .map(ComparedRun::words).ifPresent(clauses::add);
        return "Compared with " + nameOf(slotsOf(order)) + ": "
                + (clauses.isEmpty() ? "a request that succeeded is left out" : String.join("; ", clauses)) + ".";
    }

    private String nameOf(List<Slot> order) {
        return switch (order.size()) {
            case 0 -> "neither request";
            case 1 -> letterOf(order.get(0)) + " alone";
            default -> letterOf(order.get(0)) + " then " + letterOf(order.get(1));
        };
    }

    private String letterOf(Slot slot) {
        return slots.indexOf(slot) == 0 ? "A" : "B";
    }
}
