package dev.heddle.harness.run.replay;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.SpuriousWakeup;
import dev.heddle.harness.schedule.event.StepId;
import dev.heddle.harness.support.random.Rng;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The steps and waits that a test's deviations may mean in today's code, as seen in the executions so far. */
final class StepSites {
    private static final int FURTHER_OCCURRENCES = PreemptionSites.FURTHER_OCCURRENCES_IN_TEST;

    /** The highest occurrence of each kind of step. */
    private final Map<Kind, Integer> counts = new LinkedHashMap<>();
    private final Map<String, String> seriesByOwner = new LinkedHashMap<>();

    private record Kind(String owner, String label) {
        boolean isWait() {
            return label.startsWith(SpuriousWakeup.WAIT);
        }
    }

    void add(StepId step) {
        counts.merge(new Kind(step.owner(), step.label()), step.occurrence(), Math::max);
        seriesByOwner.computeIfAbsent(step.owner(), OwnerShift::seriesOf);
    }

    /** Returns the names of the actors and threads, in the order of their first steps. */
    Set<String> owners() {
        return seriesByOwner.keySet();
    }

    /** Returns the steps that may stand for a recorded one, the most similar first. There is at least one. */
    List<StepId> candidates(StepId recorded) {
        Kind wanted = new Kind(recorded.owner(), recorded.label());
        Set<StepId> all = new LinkedHashSet<>();
        // The step may occur only once the other deviations have hit.
        if (counts.containsKey(wanted)) {
            all.add(recorded);
        }
        counts.forEach((kind, count) -> {
            if (mayStandFor(wanted, kind)) {
                int nearest = Math.min(count, recorded.occurrence());
                int lowest = Math.max(1, nearest - FURTHER_OCCURRENCES);
                // Of two that are equally near, the later comes first, because code tends to grow.
                for (int number = Math.min(count, nearest + FURTHER_OCCURRENCES); number >= lowest; number--) {
                    all.add(new StepId(kind.owner, kind.label, number));
                }
            }
        });
        return all.isEmpty() ? List.of(recorded) : all.stream().sorted(bySimilarity(recorded)).toList();
    }

    private static boolean mayStandFor(Kind wanted, Kind kind) {
        if (wanted.isWait() != kind.isWait() || !Event.nodeOf(wanted.owner).equals(Event.nodeOf(kind.owner))) {
            return false;
        }
        return wanted.owner.equals(kind.owner) || differOnlyInLine(wanted.label, kind.label);
    }

    private static boolean differOnlyInLine(String label, String other) {
        return label.equals(other) || PreemptionSites.fileOf(label).equals(PreemptionSites.fileOf(other));
    }

    private Comparator<StepId> bySimilarity(StepId recorded) {
        String series = OwnerShift.seriesOf(recorded.owner());
        int line = PreemptionSites.lineOf(recorded.label());
        return Comparator.comparing((StepId step) -> !series.equals(seriesByOwner.get(step.owner())))
                .thenComparing(step -> !differOnlyInLine(recorded.label(), step.label()))
                .thenComparing(step -> !step.owner().equals(recorded.owner()))
                .thenComparingInt(step -> Math.abs(step.occurrence() - recorded.occurrence()))
                .thenComparingInt(step -> Math.abs(PreemptionSites.lineOf(step.label()) - line));
    }

    /** Returns any step that can be postponed. */
    Optional<StepId> random(Rng rng) {
        List<Kind> kinds = new ArrayList<>(counts.keySet());
        kinds.removeIf(Kind::isWait);
        if (kinds.isEmpty()) {
            return Optional.empty();
        }
        Kind kind = rng.pick(kinds);
        int occurrence = 1 + rng.nextInt(Objects.requireNonNull(counts.get(kind)));
        return Optional.of(new StepId(kind.owner, kind.label, occurrence));
    }
}
