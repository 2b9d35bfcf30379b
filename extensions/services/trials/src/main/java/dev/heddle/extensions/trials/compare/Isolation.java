package dev.heddle.extensions.trials.compare;

import dev.heddle.extensions.trials.compare.ComparedRun.Headline;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.Masks;
import dev.heddle.extensions.trials.outcome.Observation;
import dev.heddle.extensions.trials.outcome.OutcomeDiff;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Perturbation.InOrder;
import dev.heddle.extensions.trials.script.Perturbation.Overlap;
import dev.heddle.extensions.trials.script.Perturbation.Slot;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.support.text.RequestKinds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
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
        // The outcome without the requests also shows whether they are deletions.
        return Stream.concat(comparedReferences().stream(), Stream.of(inOrder(List.of()))).distinct().toList();
    }

    @Override
    public List<Script> comparedReferences() {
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
        return comparedReferences().stream().map(SerialOrders::slotsOf).filter(order -> order.size() == slots.size())
                .map(order -> run.script().with(new InOrder(order).withGap(gap))).toList();
    }

    private boolean orderMatters() {
        ListedRequest.Links links = run.list().get(slots.get(0).send().command()).links();
        // The first of two equal requests may be the one that is refused.
        boolean differ = !slots.get(0).send().equals(slots.get(1).send())
                || (!run.compared().get(0).succeeded() && run.compared().get(1).succeeded());
        return differ || links.captures() || links.hasUniqueValues();
    }

    /** Returns true if the references must include the orders without a request. */
    private boolean mayBeRefused(Slot slot) {
        return !exchangeOf(slot).succeeded() || !run.semanticsOf(slot.send()).isHttp();
    }

    @Override
    protected Exchange exchangeOf(Slot slot) {
        return run.compared().get(slots.indexOf(slot));
    }

    /** Actors have no status codes. A kind of reply that a command never gets in a serial order counts as a refusal. */
    private boolean isRefused(Slot slot, References references) {
        Exchange exchange = exchangeOf(slot);
        if (!exchange.succeeded() || run.semanticsOf(exchange.send()).isHttp()) {
            return !exchange.succeeded();
        }
        boolean knowsAllOrders = references.plain().size() == references().size();
        return knowsAllOrders && serialExchangesLike(slot, references)
                .noneMatch(serial -> RequestKinds.of(serial.reply()).equals(RequestKinds.of(exchange.reply())));
    }

    /** Returns true if a request is refused, and not in the way in which every serial order refuses it. */
    private boolean mayBeLeftOut(Slot slot, References references) {
        Exchange exchange = exchangeOf(slot);
        boolean isAlwaysRefused =
                !exchange.succeeded() && serialExchangesLike(slot, references).allMatch(exchange::endsLike);
        return isRefused(slot, references) && !isAlwaysRefused;
    }

    private static Stream<Exchange> serialExchangesLike(Slot slot, References references) {
        return references.all().stream().flatMap(serial -> serial.run().compared().stream())
                .filter(serial -> serial.send().command().equals(slot.send().command()));
    }

    /** A read in the middle of a write may see anything, so its reply is not compared. */
    @Override
    protected List<Slot> comparedReplies(Reference reference, References references) {
        if (needsDoubleDeletion(reference, references)) {
            return List.of();
        }
        return slots.stream().filter(slot -> !run.isRead(slot.send()) && !isRefused(slot, references))
                .filter(slot -> reference.exchangeOf(slot).filter(Exchange::succeeded).isPresent()).toList();
    }

    /** Returns the references in which each request that succeeded in the trial succeeds too. */
    @Override
    public List<Reference> admissible(References references) {
        return references.all().stream()
                .filter(order -> slots.stream().allMatch(slot -> admits(order, slot, references))).toList();
    }

    private boolean admits(Reference order, Slot slot, References references) {
        Optional<Exchange> serial = order.exchangeOf(slot);
        if (serial.isEmpty()) {
            return mayBeLeftOut(slot, references);
        }
        if (run.isRead(slot.send())) {
            return true;
        }
        if (isRefused(slot, references)) {
            // A server error leaves the effect open, but a refusal promises that there is none.
            return exchangeOf(slot).fate() != Exchange.Fate.REFUSED || !serial.get().succeeded();
        }
        return serial.get().succeeded() || needsDoubleDeletion(order, references);
    }

    /** Returns true if two deletions have both succeeded, although in a serial order the second finds nothing. */
    private boolean needsDoubleDeletion(Reference order, References references) {
        List<Exchange> serial = order.run().compared();
        boolean secondIsRefused = serial.size() == slots.size() && serial.get(0).succeeded()
                && serial.get(1).fate() == Exchange.Fate.REFUSED;
        if (!secondIsRefused || !run.compared().stream().allMatch(Exchange::succeeded)) {
            return false;
        }
        if (slots.stream().allMatch(slot -> run.semanticsOf(slot.send()) == ListedRequest.Semantics.DELETION)) {
            return true;
        }
        // Any other request is a deletion if it only removes something, and its caller gets nothing in return.
        Masks masks = references.masks();
        Observation after = order.run().last().outcome();
        return slots.get(1).copy() > 0 && !masks.hasData(after.withOnly(serial.get(0).details().replyFacts()))
                && references.runOf(inOrder(List.of()))
                        .filter(before -> masks.difference(after, before.last().outcome()).onlyRemoves()).isPresent();
    }

    @Override
    public boolean isMetBy(References references) {
        return unanswered(references).isEmpty()
                && healedAt(references).stream().anyMatch(moment -> moment <= serialLag(references)
                        || (moment <= serialLag(references) + BACKLOG_MOMENTS && isBacklog(moment - 1, references)));
    }

    @Override
    public List<Leniency> leniencies(References references) {
        Reference order = firstMatch(admissible(references), references).orElseThrow();
        String pair = slots.get(0).send().name() + " with " + slots.get(1).send().name();
        List<Leniency> needed = new ArrayList<>();
        references.ruleFor(order).ifPresent(rule -> needed.add(rule.of(pair)));
        slots.stream().filter(slot -> order.exchangeOf(slot).isEmpty())
                .forEach(slot -> needed.add(Leniency.Rule.REFUSAL.of(slot.send().name())));
        slots.stream().filter(slot -> exchangeOf(slot).isBroken() && !run.isRead(slot.send()))
                .filter(slot -> order.exchangeOf(slot).filter(Exchange::succeeded).isPresent())
                .forEach(slot -> needed.add(Leniency.Rule.DONE_DESPITE_ERROR.of(slot.send().name())));
        if (needsDoubleDeletion(order, references)) {
            needed.add(Leniency.Rule.DOUBLE_DELETION.of(pair));
        }
        dividedCounts(order, references).forEach(path -> needed.add(Leniency.Rule.DIVIDED_WORK.of(path.words())));
        if (healedAt(references).orElseThrow() > serialLag(references)) {
            needed.add(Leniency.Rule.BACKLOG.of(pair));
        }
        return needed;
    }

    /** Returns a request that has got no reply, although it gets one in each serial run. */
    private Optional<Exchange> unanswered(References references) {
        Predicate<Exchange> hangs = exchange -> exchange.fate() == Exchange.Fate.UNANSWERED;
        return slots.stream().filter(slot -> serialExchangesLike(slot, references).noneMatch(hangs))
                .map(this::exchangeOf).filter(hangs).findFirst();
    }

    /** Returns true if more than reads differ at a moment. If that heals soon, some background job had work left. */
    private boolean isBacklog(int moment, References references) {
        return differenceAt(moment, closestAt(moment, admissible(references), references), references).sources()
                .stream().anyMatch(source -> source.kind() != FactSource.SourceKind.READ);
    }

    /** Returns the candidate that is most like the trial at a moment, above all in what others can see. */
    private Reference closestAt(int moment, List<Reference> candidates, References references) {
        Comparator<OutcomeDiff> smallestFirst = Comparator.comparing((OutcomeDiff difference) -> !difference.isEmpty())
                .thenComparing(difference -> !new Visibility(difference, run.transcript()).isInternal())
                .thenComparingInt(OutcomeDiff::size);
        return Collections.min(candidates,
                Comparator.comparing(order -> differenceAt(moment, order, references), smallestFirst));
    }

    /** Returns the index of the moment from which on the outcome is that of a serial order, if there is one. */
    private OptionalInt healedAt(References references) {
        List<Reference> orders = admissible(references);
        IntPredicate isSerialAt =
                moment -> orders.stream().anyMatch(order -> differenceAt(moment, order, references).isEmpty());
        int healed = moments(references);
        while (healed > 0 && isSerialAt.test(healed - 1)) {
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
        return references.plain().stream().map(serial -> serial.run().observations()).anyMatch(samples -> !references
                .masks().difference(samples.get(moment).outcome(), samples.get(moment + 1).outcome()).isEmpty());
    }

    @Override
    public List<Finding> findingsGiven(References references, Map<Script, Transcript> followUps) {
        int moment = Math.max(0, healedAt(references).orElse(moments(references)) - 1);
        List<Reference> orders = admissible(references);
        List<Reference> withBoth =
                references.plain().stream().filter(order -> order.slots().size() == slots.size()).toList();
        Reference closest = closestAt(moment, orders.isEmpty() ? withBoth : orders, references);
        OutcomeDiff difference = differenceAt(moment, closest, references);
        List<String> sentences = references.plain().stream()
                .filter(order -> slots.stream()
                        .allMatch(slot -> order.slots().contains(slot) || mayBeLeftOut(slot, references)))
                .map(order -> sentence(order, moment, references)).toList();
        String names =
                slots.stream().map(slot -> run.kindOf(slot.send())).sorted().collect(Collectors.joining(" with "));
        Verdict verdict = verdictOn(difference, moment, references);
        return List.of(run.finding(verdict.headline, names + verdict.suffix, difference, sentences));
    }

    /** @param suffix the words that tell this kind of finding from others about the same requests */
    private record Verdict(Headline headline, String suffix) {
        static Verdict failure(String claim, String suffix) {
            return new Verdict(Headline.failure(SelfCheck.ISOLATION, claim), suffix);
        }

        /** The topic names no request, since a cache or a counter behaves alike in all pairs. */
        static Verdict question(String claim, String suffix, String topic) {
            return new Verdict(Headline.question(SelfCheck.ISOLATION, claim, topic), suffix);
        }
    }

    private Verdict verdictOn(OutcomeDiff difference, int moment, References references) {
        Optional<Exchange> unanswered = unanswered(references);
        if (unanswered.isPresent()) {
            String claim = "when " + overlapping() + ", " + unanswered.get().send().name()
                    + " gets no reply, although it gets one in every serial order";
            return Verdict.failure(claim, " without a reply");
        }
        if (admissible(references).isEmpty()) {
            boolean bothSucceed = run.compared().stream().allMatch(Exchange::succeeded);
            String success = bothSucceed ? " and both succeed, which they do" : " and one succeeds, which it does";
            return Verdict.failure(overlapping() + success + " in no serial order", "");
        }
        List<Transcript.Sample> samples = run.transcript().observations();
        String places = ComparedRun.places(difference);
        if (healedAt(references).isPresent()) {
            String claim = "for " + samples.get(moment).seconds() + " to " + samples.get(moment + 1).seconds()
                    + " seconds after " + overlapping() + ", the outcome is that of no serial order";
            return Verdict.question(claim, " for a while", "for a while in " + places);
        }
        if (mayStillHeal(difference)) {
            String claim = "for at least " + run.transcript().last().seconds() + " seconds after " + overlapping()
                    + ", the reads are those of no serial order";
            return Verdict.question(claim, " for a while", "for an unknown time in " + places);
        }
        Visibility visibility = new Visibility(difference, run.transcript());
        if (visibility.isInternal()) {
            String claim = overlapping() + ", and the replies are those of a serial order, but " + visibility.words();
            return Verdict.question(claim, " internally", "internally in " + places);
        }
        Optional<Exchange> refused = slots.stream()
                .filter(slot -> !run.isRead(slot.send()) && mayBeLeftOut(slot, references)).map(this::exchangeOf)
                .findFirst();
        if (refused.isPresent()) {
            String claim = "when " + overlapping() + ", " + refused.get().send().name() + " "
                    + refused.get().result() + ", but is left half done";
            String topic = run.refusalTopic(refused.get().send(), difference);
            return new Verdict(Headline.question(SelfCheck.ATOMICITY, claim, topic), "");
        }
        return Verdict.failure(overlapping() + ", and the outcome is that of no serial order", "");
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

    private String sentence(Reference order, int moment, References references) {
        List<String> clauses = new ArrayList<>();
        List<Slot> replying = comparedReplies(order, references);
        for (Slot slot : order.slots()) {
            Exchange expected = order.exchangeOf(slot).orElseThrow();
            if (!replying.contains(slot) && !exchangeOf(slot).endsLike(expected)) {
                clauses.add(letterOf(slot) + " " + exchangeOf(slot).result() + ", not " + expected.replyInShort());
            }
        }
        Optional.of(differenceAt(moment, order, references)).filter(difference -> !difference.isEmpty())
                .map(ComparedRun::words).ifPresent(clauses::add);
        return "Compared with " + nameOf(order.slots()) + ": "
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
