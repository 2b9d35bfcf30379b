package dev.heddle.harness.run.replay;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.schedule.event.StepId;
import dev.heddle.harness.support.random.Rng;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The variants of an existing test's schedule, in the order in which a {@link NearbySearch} runs them.
 *
 * <p>An edit can change four things: the numbers in the names of threads, the operation of a preemption, the step of a
 * postponement, and the delay that a race needs. The first variant has the most likely choice for each. Then, in
 * rounds, one variant for each takes its next choice and keeps all else, and one variant draws all four. The names
 * under which the most preemptions have hit count as the most likely.
 */
final class DeviationVariants {
    /** The times by which the first rounds lengthen the delays: from a few steps to the longest stall. */
    private static final List<Integer> LONGER_MICROS = List.of(30, 300, 3_000, DeviationList.STALL_MICROS);
    /** A line has several operations, so a round tries more of them than of the other choices. */
    private static final int OPERATIONS_PER_ROUND = 2;
    private static final double NEXT_RANK_PROBABILITY = 0.4;

    private final DeviationList recorded;
    private final long seed;
    private final PreemptionSites sites;
    private final StepSites steps;
    private final Rng rng;
    /** The rest of this round. A variant is made as late as possible, because each execution shows more candidates. */
    private final Queue<Supplier<Variant>> pending = new ArrayDeque<>();
    private final Set<Variant> tried = new HashSet<>();
    private int round;
    private List<DeviationList> namings = List.of();
    private int rankedOwners = -1;
    /** The highest number of preemptions that have hit in one execution, for each naming that has run. */
    private final Map<DeviationList, Long> hits = new HashMap<>();
    /** The number of other operations that each naming has been tried with. */
    private final Map<DeviationList, Integer> operations = new HashMap<>();
    private @Nullable DeviationList lastNaming;

    DeviationVariants(Schedule saved, PreemptionSites sites, StepSites steps, Rng rng) {
        this.sites = sites;
        this.steps = steps;
        this.rng = rng;
        recorded = new DeviationList(NumberedEvent.allOf(saved));
        seed = saved.header().seed();
        // The default schedule shows the steps that the deviations prevent, and the threads that can end.
        pending.add(() -> new Variant(seed, recorded.events().stream().filter(one -> one.event().last()).toList()));
        pending.add(() -> variant(named(0), 0, 0));
    }

    /** Moves each preemption to the operation that it names. */
    List<NumberedEvent> follow(List<NumberedEvent> events) {
        return aimed(new DeviationList(events), PreemptionSites::follow).events();
    }

    boolean hasRecordedOwners(Variant variant) {
        return new DeviationList(variant.events()).owners().equals(recorded.owners());
    }

    /** Returns a variant that has not been returned before. */
    Variant next() {
        while (true) {
            if (pending.isEmpty()) {
                beginRound();
            }
            Variant variant = pending.remove().get();
            // A choice that does not exist repeats the first variant. The loop ends, because other seeds are drawn.
            if (tried.add(variant)) {
                return variant;
            }
        }
    }

    /** Records how many preemptions of the last variant have hit an operation. */
    void recordHits(long count) {
        if (lastNaming != null) {
            hits.merge(lastNaming, count, Math::max);
        }
    }

    private void beginRound() {
        int rank = ++round;
        pending.add(() -> variant(pick(namings(), rank), 0, 0));
        for (int i = 0; i < OPERATIONS_PER_ROUND; i++) {
            pending.add(() -> withNextOperation(named(0)));
        }
        // The code that starts another thread has usually moved some lines too.
        pending.add(() -> withNextOperation(named(1)));
        pending.add(() -> variant(named(0), 0, rank));
        if (rank <= LONGER_MICROS.size()) {
            int micros = LONGER_MICROS.get(rank - 1);
            pending.add(() -> new Variant(seed,
                    new DeviationList(variant(named(0), 0, 0).events()).longerBy(micros).events()));
        }
        pending.add(this::random);
    }

    private Variant withNextOperation(DeviationList naming) {
        return variant(naming, operations.merge(naming, 1, Integer::sum), 0);
    }

    /** Returns the variant with the given alternatives, of which 0 is the most likely. */
    private Variant variant(DeviationList naming, int operation, int step) {
        lastNaming = naming;
        DeviationList preempting = aimed(naming, (seen, leaders) -> seen.alternative(leaders, operation));
        List<StepId> named = preempting.steps();
        Map<StepId, StepId> chosen = new HashMap<>();
        for (int i = 0; i < named.size(); i++) {
            // The steps take turns: each gets its second candidate before any gets its third.
            boolean hasTurn = step > 0 && (step - 1) % named.size() == i;
            chosen.put(named.get(i), pick(steps.candidates(named.get(i)), hasTurn ? 1 + (step - 1) / named.size() : 0));
        }
        return new Variant(seed, preempting.withSteps(own -> chosen.getOrDefault(own, own)).events());
    }

    private Variant random() {
        lastNaming = named(randomRank());
        DeviationList preempting = aimed(lastNaming, (seen, leaders) -> seen.random(leaders, rng));
        List<StepId> named = preempting.steps();
        // If each of many steps changed, hardly any variant would be near the schedule.
        DeviationList varied = preempting.withSteps(own -> {
            if (!named.contains(own)) {
                return own;
            }
            return pick(steps.candidates(own), rng.nextInt(named.size()) == 0 ? randomRank() : 0);
        });
        int micros = (int) rng.nextLogUniform(1, DeviationList.STALL_MICROS);
        DeviationList delayed = switch (rng.nextInt(3)) {
            case 0 -> varied;
            case 1 -> varied.longerBy(micros);
            default -> varied.adding(steps.random(rng).map(step -> new Postpone(step, micros)).stream().toList());
        };
        return new Variant(rng.chance(NearbySearch.OTHER_SEED_PROBABILITY) ? rng.nextLong() : seed, delayed.events());
    }

    private int randomRank() {
        int rank = 0;
        while (rng.chance(NEXT_RANK_PROBABILITY)) {
            rank++;
        }
        return rank;
    }

    private DeviationList aimed(
            DeviationList list, BiFunction<PreemptionSites, List<NumberedEvent>, List<NumberedEvent>> aim) {
        List<NumberedEvent> leaders = list.leaders();
        return list.following(aim.apply(sites.onlyFor(leaders), leaders));
    }

    /** Returns the deviations under the names with the given rank, or under the most likely if there are no more. */
    private DeviationList named(int rank) {
        Comparator<DeviationList> byHits = Comparator.comparing(naming -> hits.getOrDefault(naming, 0L));
        return pick(namings().stream().sorted(byHits.reversed()).toList(), rank);
    }

    /** Returns the deviations under all names, ranked by the names alone. */
    private List<DeviationList> namings() {
        // Ranking takes long for many threads, and only a new thread can change it.
        if (rankedOwners != steps.owners().size()) {
            rankedOwners = steps.owners().size();
            namings = new OwnerNamings(steps.owners()).of(recorded);
        }
        return namings;
    }

    /** Returns the first candidate if there is none with the given rank. */
    private static <T> T pick(List<T> candidates, int rank) {
        return candidates.get(rank < candidates.size() ? rank : 0);
    }
}
