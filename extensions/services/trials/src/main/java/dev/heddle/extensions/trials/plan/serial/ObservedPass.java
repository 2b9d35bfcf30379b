package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.compare.Comparison;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.Masks;
import dev.heddle.extensions.trials.outcome.Observation;
import dev.heddle.extensions.trials.outcome.StartingState;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.ScriptClient;
import dev.heddle.extensions.trials.play.ScriptPlayer;
import dev.heddle.extensions.trials.play.Transcript.Sample;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.harness.run.routine.Routine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One pass through the listed requests that observes the outcome twice after each write: early, and once settled. */
final class ObservedPass {
    /** The time after a reply by which a request is taken to have had all its effects. */
    static final Duration SETTLING = Duration.ofSeconds(16);

    final List<Exchange> exchanges = new ArrayList<>();

    /** The observations by the index of the write that they follow. */
    final SortedMap<Integer, Sample> early = new TreeMap<>();
    final SortedMap<Integer, Sample> settled = new TreeMap<>();

    /** The actions that restore the state before each write, as far as that can be saved. */
    private final SortedMap<Integer, BooleanSupplier> checkpoints = new TreeMap<>();

    private final ScriptPlayer player;
    private final ScriptClient client;
    private final StartingState start;
    private final List<Sample> initial = new ArrayList<>();
    /** The requests of the pass that this one is to repeat, or none. */
    private List<Exchange> expected = List.of();

    ObservedPass(ScriptPlayer player) {
        this(player, player.client().startingState());
    }

    private ObservedPass(ScriptPlayer player, StartingState start) {
        this.player = player;
        this.start = start;
        client = player.client();
    }

    /** Makes this pass end as soon as a request ends otherwise than in another. Returns this pass. */
    ObservedPass following(ObservedPass other) {
        expected = other.exchanges;
        return this;
    }

    /** Returns the routine of this pass. The first observation follows each reply after the given time. */
    Routine over(List<ListedSend> sends, Predicate<ListedSend> isRead, Duration earlyTime) {
        return Routine.of(client.readLists(start), client.observe(start, 0, initial::add),
                Routine.forEach(IntStream.range(0, sends.size()).boxed().toList(), index -> {
                    ListedSend send = sends.get(index);
                    if (Comparison.disagreement(expected, exchanges).isPresent()) {
                        return Routine.NOTHING;
                    }
                    if (isRead.test(send)) {
                        return client.send(send, Duration.ZERO, exchanges::add);
                    }
                    client.checkpoint().ifPresent(restore -> checkpoints.put(index, restore));
                    return Routine.of(client.send(send, earlyTime, exchanges::add),
                            client.observe(start, 0, sample -> early.put(index, sample)),
                            player.pause(SETTLING.minus(earlyTime)),
                            client.observe(start, SETTLING.toSeconds(), sample -> settled.put(index, sample)));
                }));
    }

    /** Returns a routine that restores the state before each write, the last one first, and repeats that write. */
    Routine repeatAfterRestoring(List<ListedSend> sends, Consumer<ObservedPass> result) {
        ObservedPass again = new ObservedPass(player, start);
        List<Integer> writes = checkpoints.keySet().stream().sorted(Comparator.reverseOrder()).toList();
        Routine repetitions = Routine.forEach(writes, index -> {
            boolean isRestored = Objects.requireNonNull(checkpoints.get(index)).getAsBoolean();
            if (!isRestored) {
                return Routine.NOTHING;
            }
            return Routine.of(client.send(sends.get(index), SETTLING, exchange -> again.exchanges.add(0, exchange)),
                    client.observe(start, 0, sample -> again.settled.put(index, sample)));
        });
        return Routine.of(repetitions, Routine.run(() -> result.accept(again)));
    }

    /** Returns the outcome before the write with the given index. */
    Observation before(int index) {
        SortedMap<Integer, Sample> earlier = settled.headMap(index);
        return earlier.isEmpty() ? initial.get(0).outcome() : after(earlier.lastKey());
    }

    /** Returns the settled outcome after the write with the given index. */
    Observation after(int index) {
        return settledSample(index).outcome();
    }

    /** Like {@link #after}, with the reply to that write. */
    Observation withReply(int index, ListedSend write) {
        return after(index).plus(exchanges.stream().filter(exchange -> exchange.send().equals(write))
                .flatMap(exchange -> exchange.details().replyFacts().stream()).toList());
    }

    /** Returns the tables, reads and other sources that the write with the given index has changed. */
    Set<FactSource> effectsOf(int index, Masks masks) {
        // A table that differs between equal runs is still compared if random choices explain that.
        Masks exact = choosesAtRandom() ? masks.withinRun() : masks.withinRun().withSources(masks.sources());
        return exact.difference(after(index), before(index)).sources().stream().map(FactSource::whole)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    boolean choosesAtRandom() {
        return exchanges.stream().anyMatch(Exchange::choosesAtRandom);
    }

    /** Returns true if another pass has had the same outcome after each write, apart from the named requests. */
    boolean isRepeatedBy(ObservedPass other, Masks masks, Set<String> ignored) {
        List<Exchange> writes = settled.keySet().stream().map(exchanges::get).toList();
        List<Exchange> repeated = other.exchanges.stream()
                .filter(exchange -> writes.stream().anyMatch(write -> write.send().equals(exchange.send()))).toList();
        if (!other.settled.keySet().equals(settled.keySet()) || Comparison.disagreement(writes, repeated).isPresent()) {
            return false;
        }
        // Equal outcomes prove nothing if the requests merely found their effects in place.
        boolean beginsAlike = other.initial.stream()
                .allMatch(sample -> masks.difference(initial.get(0).outcome(), sample.outcome()).isEmpty());
        return beginsAlike && settled.keySet().stream()
                .flatMap(index -> masks.difference(withReply(index, exchanges.get(index).send()),
                        other.withReply(index, exchanges.get(index).send())).sources().stream())
                .allMatch(source -> ignored.contains(source.name()));
    }

    /** Returns true if an outcome has still changed after its early observation. */
    boolean lags(Masks masks) {
        return settled.keySet().stream()
                .anyMatch(index -> !masks.difference(earlySample(index).outcome(), after(index)).isEmpty());
    }

    private Sample settledSample(int index) {
        return Objects.requireNonNull(settled.get(index));
    }

    private Sample earlySample(int index) {
        return Objects.requireNonNull(early.get(index));
    }

    /**
     * Returns the names of the reads that are answered from memory: the reply changes, and yet at times no query runs,
     * or the same read of the same data runs fewer queries.
     */
    Set<String> readsFromMemory(Masks masks) {
        Set<String> changing = new HashSet<>();
        settled.forEach((index, sample) -> masks.difference(sample.outcome(), before(index)).sources()
                .forEach(source -> changing.add(source.name())));
        Set<String> names = new TreeSet<>();
        for (int index : settled.keySet()) {
            Map<String, Long> first = queriesIn(earlySample(index));
            queriesIn(settledSample(index)).forEach((name, queries) -> {
                if ((queries == 0 && changing.contains(name)) || !queries.equals(first.getOrDefault(name, queries))) {
                    names.add(name);
                }
            });
        }
        return names;
    }

    private static Map<String, Long> queriesIn(Sample sample) {
        return sample.reads().stream().filter(Exchange::succeeded)
                .collect(Collectors.toMap(read -> read.send().name(), ObservedPass::queriesOf));
    }

    static long queriesOf(Exchange read) {
        return read.details().calls().stream()
                .filter(call -> call.isOfRequest() && call.readsTable()).count();
    }
}
