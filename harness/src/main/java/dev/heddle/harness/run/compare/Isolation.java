package dev.heddle.harness.run.compare;

import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.script.Perturbation.Overlap;
import dev.heddle.harness.inject.script.Perturbation.Slot;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Finding.Weight;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.outcome.FactSource;
import dev.heddle.harness.invariant.outcome.OutcomeDiff;
import dev.heddle.harness.run.compare.ComparedRun.Verdict;
import dev.heddle.harness.run.script.Exchange;
import dev.heddle.harness.run.script.Transcript;
import dev.heddle.harness.support.text.RequestKinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * The rule for two requests that overlap: once they have settled, their outcome is that of a serial order, from which
 * refused requests may be left out. See ACIDRain (Warszawski and Bailis, SIGMOD 2017).
 */
final class Isolation extends SerialOrders {
    /** The further observations that a job may need for two requests. Each comes after twice the time of the last. */
    private static final int BACKLOG_MOMENTS = 2;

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

    private boolean orderMatters() {
        ListedRequest.Links links = run.list().find(slots.get(0).send().command()).orElseThrow().links();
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
        return references.runs().keySet().stream()
                .filter(order -> slots.stream().allMatch(slot -> admits(order, slot, references)))
                .map(references.runs()::get).toList();
    }

    private boolean admits(Script order, Slot slot, References references) {
        if (isRefused(exchangeOf(slot), references)) {
            return true;
        }
        int position = slotsOf(order).indexOf(slot);
        if (position < 0) {
            return false;
        }
        // Two equal deletions may both report success, and a read in the middle of a write may see anything.
        boolean anyStatus = slots.get(1).copy() > 0 || isRead(slot);
        return anyStatus || references.runs().get(order).compared().get(position).succeeded();
    }

    private boolean isRead(Slot slot) {
        return run.semanticsOf(slot.send()) == ListedRequest.Semantics.READ;
    }

    @Override
    public boolean isMetBy(References references) {
        return healedAt(references).stream().anyMatch(moment -> moment <= serialLag(references)
                || moment <= serialLag(references) + BACKLOG_MOMENTS && isBacklog(moment - 1, references));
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
        int moment = healed.orElse(moments(references)) - 1;
        List<Transcript> orders = admissible(references);
        OutcomeDiff difference = smallestDifferenceAt(
                moment, orders.isEmpty() ? List.copyOf(references.runs().values()) : orders, references);
        List<String> sentences = references.runs().keySet().stream()
                .filter(order -> slots.stream()
                        .allMatch(slot -> slotsOf(order).contains(slot) || isRefused(exchangeOf(slot), references)))
                .map(order -> sentence(order, moment, references)).toList();
        String names =
                slots.stream().map(slot -> run.kindOf(slot.send())).sorted().collect(Collectors.joining(" with "));
        if (healed.isPresent()) {
            List<Transcript.Sample> samples = run.transcript().observations();
            String claim = "for " + samples.get(moment).seconds() + " to " + samples.get(moment + 1).seconds()
                    + " seconds after " + overlapping() + ", the outcome is that of no serial order";
            return run.finding(new Verdict(SelfCheck.ISOLATION, Weight.WARNING, claim), names + " for a while",
                    difference, sentences);
        }
        Optional<Exchange> refused = slots.stream().filter(slot -> !isRead(slot)).map(this::exchangeOf)
                .filter(exchange -> isRefused(exchange, references)).findFirst();
        if (refused.isPresent()) {
            String claim = "when " + overlapping() + ", " + refused.get().send().name() + " "
                    + refused.get().result() + ", but is left half done";
            return run.finding(new Verdict(SelfCheck.ATOMICITY, Weight.WARNING, claim), names, difference, sentences);
        }
        String claim = overlapping() + (orders.isEmpty() ? " and both succeed, which they do in no serial order"
                : ", and the outcome is that of no serial order");
        return run.finding(new Verdict(SelfCheck.ISOLATION, Weight.FAILURE, claim), names, difference, sentences);
    }

    private String overlapping() {
        String first = slots.get(0).send().name();
        String second = slots.get(1).send().name();
        return first.equals(second) ? "two requests " + first + " overlap" : first + " and " + second + " overlap";
    }

    private String sentence(Script order, int moment, References references) {
        Transcript serial = references.runs().get(order);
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
