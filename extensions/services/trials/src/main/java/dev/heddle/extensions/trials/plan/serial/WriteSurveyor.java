package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.Masks;
import dev.heddle.extensions.trials.outcome.Observation;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.ListedRequest.Semantics;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The part of a survey that finds out what each request changes. If the observed pass shows no effect, further serial
 * runs move the request to other places in the list, or leave it out.
 */
final class WriteSurveyor {
    /** The most probes after a trial. */
    private static final int MAX_PROBES = 12;

    private final ListContext context;
    private final SerialRun plain;
    private final ObservedPass observed;
    private final Masks masks;
    private final SortedMap<Integer, Set<FactSource>> effects = new TreeMap<>();
    private final SortedMap<Integer, Role> roles = new TreeMap<>();

    /** The indexes of the requests that change the reply to a query. */
    private final Set<Integer> shownByQueries = new TreeSet<>();

    /** The purpose of a POST whose effect is hidden in memory, in the order in which probes are sent. */
    private enum Role {
        /** Its reply depends on the state, and it leaves the replies to the others as they are. */
        QUERY,
        /** Its reply depends on the state, which it changes. */
        COMMAND_WITH_RESULT,
        /** Its reply is always the same. */
        COMMAND
    }

    /** The request with an index in the list, as it has ended after the given number of the others. */
    private record Moved(int index, int state, Exchange exchange) {}

    WriteSurveyor(ListContext context, SerialRun plain, ObservedPass observed, Masks masks) {
        this.context = context;
        this.plain = plain;
        this.observed = observed;
        this.masks = masks;
        observed.settled.keySet().forEach(index -> effects.put(index, observed.effectsOf(index, masks)));
        probesOverHttp().sorted(Comparator.reverseOrder()).limit(MAX_PROBES).forEachOrdered(this::examine);
    }

    ListSurvey.Writes survey() {
        return new ListSurvey.Writes(effects, successesElsewhere(), evidence(), restartShowsFiles());
    }

    private Exchange exchange(int index) {
        return plain.exchanges().get(index);
    }

    private ListedRequest request(int index) {
        return context.request(exchange(index).send());
    }

    private Set<FactSource> effectsOf(int index) {
        return effects.getOrDefault(index, Set.of());
    }

    /** Returns the requests other than GETs and logins that show no effect. */
    private Stream<Integer> withoutEffect() {
        return effects.keySet().stream()
                .filter(index -> effectsOf(index).isEmpty() && !request(index).isRead() && !isLogin(index));
    }

    private boolean isLogin(int index) {
        return context.list().requests().stream()
                .anyMatch(other -> other.links().logins().contains(request(index).name()));
    }

    /** Returns the names of the requests that succeed without any visible effect, and without using a table. */
    List<String> hiddenInMemory() {
        return withoutEffect().filter(this::isHidden).map(index -> request(index).name()).toList();
    }

    private boolean isHidden(int index) {
        return exchange(index).succeeded() && ObservedPass.queriesOf(exchange(index)) == 0
                && !writesRows(exchange(index));
    }

    private static boolean writesRows(Exchange exchange) {
        return exchange.details().calls().stream().anyMatch(call -> call.isOfRequest() && call.writesRows());
    }

    /**
     * Returns the requests whose replies may show state that no GET does. A probe may destroy what the next one is to
     * show, so queries come first, then those without an effect, and the later ones before the earlier, since a list
     * mostly asks for something after it has changed it.
     */
    List<ListedSend> probes() {
        Stream<Integer> asks = effects.keySet().stream().filter(index -> request(index).semantics() == Semantics.ASK);
        Comparator<Integer> byRole = Comparator.comparing(index -> roles.getOrDefault(index, Role.COMMAND));
        Comparator<Integer> queriesFirst = byRole.thenComparing(index -> !effectsOf(index).isEmpty());
        return Stream.concat(probesOverHttp(), asks).sorted(queriesFirst.thenComparing(Comparator.reverseOrder()))
                .limit(MAX_PROBES).map(index -> exchange(index).send()).toList();
    }

    private Stream<Integer> probesOverHttp() {
        return withoutEffect().filter(this::isHidden).filter(index -> request(index).semantics() == Semantics.WRITE)
                .filter(index -> !masks.comparedValues(replyAsOutcome(exchange(index))).isEmpty());
    }

    /** Returns the probes that are known to show state without changing it. */
    List<ListedSend> queries() {
        return roles.keySet().stream().filter(index -> roles.get(index) == Role.QUERY)
                .map(index -> exchange(index).send()).toList();
    }

    /** Returns true if a probe shows state that new values do not renew, and that trials would share. */
    boolean probesSharedState() {
        return roles.keySet().stream()
                .anyMatch(index -> roles.get(index) != Role.COMMAND && !request(index).links().hasUniqueValues());
    }

    /** Sends a request after each other one, and tells from the replies what it does. */
    private void examine(int probe) {
        List<Moved> run = playWithProbe(probe);
        List<Moved> own = run.stream().filter(sent -> sent.index == probe && sent.exchange.succeeded()).toList();
        List<Integer> shown = IntStream.range(1, own.size())
                .filter(i -> repliesDiffer(own.get(i).exchange, own.get(i - 1).exchange))
                .mapToObj(i -> own.get(i).state - 1).toList();
        boolean disturbsOthers = run.stream().filter(sent -> sent.index != probe)
                .anyMatch(sent -> !sent.exchange.endsLike(exchange(sent.index))
                        || repliesDiffer(sent.exchange, exchange(sent.index)));
        if (shown.isEmpty()) {
            roles.put(probe, Role.COMMAND);
        } else if (disturbsOthers || shown.contains(probe)) {
            roles.put(probe, Role.COMMAND_WITH_RESULT);
        } else {
            roles.put(probe, Role.QUERY);
            shownByQueries.addAll(shown);
        }
    }

    /** Returns the list's exchanges in a run with a probe at the start, and after each request that may write. */
    private List<Moved> playWithProbe(int probe) {
        List<Integer> indexes = new ArrayList<>(List.of(probe));
        List<Integer> states = new ArrayList<>(List.of(0));
        for (int index = 0; index < plain.exchanges().size(); index++) {
            indexes.add(index);
            if (index != probe && effects.containsKey(index)) {
                indexes.add(probe);
            }
            states.addAll(Collections.nCopies(indexes.size() - states.size(), index + 1));
        }
        return playMoved(indexes, states);
    }

    private List<Moved> playMoved(List<Integer> indexes, List<Integer> states) {
        List<Exchange> results = play(indexes.stream().map(index -> exchange(index).send()).toList());
        return IntStream.range(0, results.size())
                .mapToObj(position -> new Moved(indexes.get(position), states.get(position), results.get(position)))
                .toList();
    }

    /** Compares the replies that a request has got at two different times. */
    private boolean repliesDiffer(Exchange one, Exchange other) {
        return !masks.withFields(masks.movingTimes()).difference(replyAsOutcome(one), replyAsOutcome(other)).isEmpty();
    }

    private Observation replyAsOutcome(Exchange exchange) {
        return observed.after(effects.lastKey()).withOnly(exchange.details().replyFacts());
    }

    /** Finds the states in which the requests that do nothing at their own place succeed, or write. */
    private Map<Integer, ListSurvey.Success> successesElsewhere() {
        List<Integer> idle = new ArrayList<>(withoutEffect().filter(this::mayWorkElsewhere).toList());
        Map<Integer, ListSurvey.Success> successes = new TreeMap<>();
        // A success changes the state, so each run can show only one.
        for (Optional<Moved> next = firstSuccessOf(idle); next.isPresent(); next = firstSuccessOf(idle)) {
            successes.put(next.get().index, new ListSurvey.Success(next.get().state, next.get().exchange));
            idle.remove(Integer.valueOf(next.get().index));
        }
        return successes;
    }

    /** Some services refuse with the status 200. Those requests query a table, and write only if they succeed. */
    private boolean mayWorkElsewhere(int index) {
        Exchange exchange = exchange(index);
        return exchange.fate() == Exchange.Fate.REFUSED
                || (exchange.succeeded() && ObservedPass.queriesOf(exchange) > 0 && !writesRows(exchange));
    }

    /** Sends some requests at the start, and after each request that may change the state, until one has an effect. */
    private Optional<Moved> firstSuccessOf(List<Integer> idle) {
        if (idle.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> indexes = new ArrayList<>();
        List<Integer> states = new ArrayList<>();
        for (int state = 0; state <= plain.exchanges().size(); state++) {
            if (state == 0 || (effects.containsKey(state - 1) && !idle.contains(state - 1))) {
                indexes.addAll(idle);
            }
            if (state < plain.exchanges().size() && !idle.contains(state)) {
                indexes.add(state);
            }
            states.addAll(Collections.nCopies(indexes.size() - states.size(), state));
        }
        return playMoved(indexes, states).stream()
                .filter(moved -> idle.contains(moved.index) && moved.exchange.succeeded())
                .filter(moved -> !exchange(moved.index).succeeded() || writesRows(moved.exchange)).findFirst();
    }

    /** Returns the exchanges of a serial run, or none if it breaks. No user has promised that its order works. */
    private List<Exchange> play(List<ListedSend> sends) {
        if (!context.reporter().wantsMore()) {
            return List.of();
        }
        context.play(plain.script().withSetup(sends));
        context.discardRemarks();
        return context.transcript().setup();
    }

    /** Returns an entry for each request that may write, and whose effect no comparison could see. */
    private Ledger evidence() {
        Set<String> visibleKinds = effects.keySet().stream().filter(index -> !effectsOf(index).isEmpty())
                .map(index -> exchange(index).kindWithReply(request(index).kind())).collect(Collectors.toSet());
        List<Integer> candidates = withoutEffect().filter(index -> !shownByQueries.contains(index))
                .filter(index -> exchange(index).succeeded() && exchange(index).details().edits().isEmpty()).toList();
        List<Integer> unseen = new ArrayList<>();
        List<Leniency> leniencies = new ArrayList<>();
        for (int index : candidates) {
            if (visibleKinds.contains(exchange(index).kindWithReply(request(index).kind()))) {
                leniencies.add(Leniency.Rule.SIMILAR_WRITE.of(request(index).name()));
            } else if (exchange(index).writesFile() && restartShowsFiles()) {
                leniencies.add(Leniency.Rule.ONLY_FILES.of(request(index).name()));
            } else if (!isQuery(index)) {
                unseen.add(index);
            } else if (isHidden(index) && request(index).semantics().isHttp()) {
                leniencies.add(Leniency.Rule.ONLY_REPLY.of(request(index).name()));
            }
        }
        unseen.removeAll(unseen.stream().flatMap(index -> shownByLeavingOut(index).stream()).toList());
        Map<Claim, LedgerEntry> entries = new TreeMap<>();
        unseen.forEach(index -> entries.put(
                new Claim.EffectVisible(request(index).name()),
                LedgerEntry.obstructedBy(hasMaskedEffect(index) ? "is masked" : "no row, reply or call shows")));
        return Ledger.of(entries).plus(Ledger.ofLeniencies(leniencies));
    }

    private boolean restartShowsFiles() {
        List<Integer> visible = effects.keySet().stream().filter(index -> !effectsOf(index).isEmpty()).toList();
        boolean hasOtherStore =
                effects.values().stream().flatMap(Set::stream).anyMatch(source -> source.kind().isStored());
        return !hasOtherStore && visible.stream().anyMatch(index -> exchange(index).writesFile())
                && ComparisonPlanner.canRestart(context.trials().settings(),
                        context.trials().world().faultModel()::allowsForAll);
    }

    /** Returns true if a request without an effect only seems to ask for something. */
    private boolean isQuery(int index) {
        if (!request(index).semantics().isHttp()) {
            boolean showsState = effects.keySet().stream().flatMap(any -> observed.after(any).sources().stream())
                    .anyMatch(source -> !source.kind().isReply());
            return (showsState && !hasMaskedEffect(index)) || masks.hasData(replyAsOutcome(exchange(index)));
        }
        if (request(index).semantics() != Semantics.WRITE || writesRows(exchange(index))) {
            return false;
        }
        return !isHidden(index) || masks.hasData(replyAsOutcome(exchange(index)));
    }

    /** Leaves a request out. Returns it with the later requests whose replies that changes, if there are any. */
    private List<Integer> shownByLeavingOut(int index) {
        List<ListedSend> others = new ArrayList<>(plain.script().setup());
        others.remove(index);
        boolean hasLaterProbe = probes().stream().anyMatch(others.subList(index, others.size())::contains);
        List<Exchange> results = hasLaterProbe ? play(others) : List.of();
        List<Integer> changed = IntStream.rangeClosed(index + 1, results.size()).filter(later -> !masks
                .difference(replyAsOutcome(results.get(later - 1)), replyAsOutcome(exchange(later))).isEmpty())
                .filter(later -> !request(later).isRead()).boxed().toList();
        return changed.isEmpty() ? changed : Stream.concat(Stream.of(index), changed.stream()).toList();
    }

    private boolean hasMaskedEffect(int index) {
        Predicate<FactSource> isData = source -> !source.kind().isReply();
        return !observed.after(index).only(isData).counts().equals(observed.before(index).only(isData).counts());
    }
}
