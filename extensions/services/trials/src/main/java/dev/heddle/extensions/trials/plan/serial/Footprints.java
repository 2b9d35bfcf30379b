package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.play.CallRecord;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.script.HoldPoint;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.RequestList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The tables, actors and other data that each listed request uses, from which its conflicts with others follow. */
final class Footprints {
    /** The name for the data that a request may keep in memory, where no read shows it. */
    private static final String HIDDEN = "(memory)";
    private static final String FILES = "(files)";

    private final ListSurvey survey;
    private final List<Footprint> all = new ArrayList<>();

    /**
     * @param written the names of the tables, reads and other sources that the request changes
     * @param used the words of its statements, and its own name, which is that of its reply
     */
    private record Footprint(Set<String> written, Set<String> used, Set<String> actors) {
        boolean affects(Footprint other) {
            return !Collections.disjoint(written, other.used) || !Collections.disjoint(written, other.written)
                    || (!written.isEmpty() && !Collections.disjoint(actors, other.actors));
        }
    }

    Footprints(ListSurvey survey) {
        this.survey = survey;
        IntStream.range(0, survey.size()).mapToObj(this::footprintOf).forEach(all::add);
    }

    private Footprint footprintOf(int index) {
        Exchange exchange =
                survey.successElsewhere(index).map(ListSurvey.Success::exchange).orElse(survey.exchange(index));
        Set<String> written = new HashSet<>();
        if (survey.writes().effects().containsKey(index)
                && survey.reads().fromMemory().contains(exchange.send().name())) {
            written.add(HIDDEN);
        }
        for (FactSource source : survey.effectsOf(index)) {
            // Without state in memory, a read only repeats the rows.
            boolean isCopy = survey.reset() == DataReset.ROWS && source.kind() == FactSource.SourceKind.READ;
            if (!isCopy || survey.reads().fromMemory().contains(source.name())) {
                written.add(source.kind() == FactSource.SourceKind.ROW ? lastWord(source.name()) : source.name());
            }
        }
        // A request that changes nothing else only writes a log.
        if (exchange.writesFile() && !written.isEmpty()) {
            written.add(FILES);
        }
        Set<String> used = new HashSet<>(Set.of(exchange.send().name()));
        for (CallRecord call : exchange.details().calls().stream().filter(CallRecord::isOfRequest).toList()) {
            used.addAll(wordsOf(call.statement()));
            if (call.changesPeer() && !call.statement().isEmpty()) {
                written.add(lastWord(call.id().route().purpose()));
            }
        }
        Set<String> actors = exchange.details().points().stream().filter(HoldPoint.AtMessage.class::isInstance)
                .map(point -> ((HoldPoint.AtMessage) point).actor()).collect(Collectors.toSet());
        return new Footprint(written, used, actors);
    }

    private static List<String> wordsOf(String statement) {
        return List.of(statement.toLowerCase(Locale.ROOT).split("\\W+"));
    }

    /** Returns the table in a text such as {@code insert into shop.orders}. */
    private static String lastWord(String text) {
        List<String> words = wordsOf(text);
        return words.isEmpty() ? "" : words.getLast();
    }

    boolean isWriter(int index) {
        return !all.get(index).written.isEmpty() || survey.successElsewhere(index).isPresent();
    }

    /** Returns true for a request that writes in another state, and whose calls do not tell what. */
    private boolean isUnknown(int index) {
        return isWriter(index) && all.get(index).written.isEmpty();
    }

    /** Returns true if the order of two requests can matter. */
    boolean conflict(int one, int other) {
        if ((isUnknown(one) && isWriter(other)) || (isUnknown(other) && isWriter(one))) {
            return true;
        }
        return all.get(one).affects(all.get(other)) || all.get(other).affects(all.get(one));
    }

    boolean changesReplyTo(int index, String read) {
        return all.get(index).written.contains(read);
    }

    /** Returns true if a statement names a table that the given request changes. */
    boolean isAffected(String statement, int byIndex) {
        return !Collections.disjoint(wordsOf(statement), all.get(byIndex).written);
    }

    /**
     * Returns a script without the requests that its perturbation does not seem to need.
     *
     * @param reads the reads that must stay possible
     */
    Script slice(Script script, RequestList list, Collection<String> reads) {
        List<Integer> kept = new ArrayList<>(script.perturbation().sends().stream().map(survey::indexOf).toList());
        Set<String> needed = new HashSet<>();
        Consumer<String> addNeeds = name -> list.find(name).ifPresent(one -> needed.addAll(one.links().needs()));
        reads.forEach(addNeeds);
        script.perturbation().sends().forEach(send -> addNeeds.accept(send.name()));
        Deque<ListedSend> setup = new ArrayDeque<>();
        for (int i = script.setup().size() - 1; i >= 0; i--) {
            ListedSend send = script.setup().get(i);
            Footprint earlier = all.get(survey.indexOf(send));
            if (needed.contains(send.name()) || kept.stream().map(all::get).anyMatch(earlier::affects)) {
                setup.addFirst(send);
                kept.add(survey.indexOf(send));
                addNeeds.accept(send.name());
            }
        }
        return script.withSetup(List.copyOf(setup));
    }
}
