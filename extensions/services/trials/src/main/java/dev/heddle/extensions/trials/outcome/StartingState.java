package dev.heddle.extensions.trials.outcome;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;

/** The facts that exist before the compared requests. Large tables are left out of an {@link Observation} this way. */
public final class StartingState {
    private final Map<Fact, Integer> counts = new LinkedHashMap<>();
    private final Set<String> ids = new HashSet<>();
    private final Set<List<Object>> keys = new HashSet<>();

    /** The elements of the lists that reads showed in this state, if they are known. */
    private final Map<Fact, Integer> listed = new LinkedHashMap<>();

    private final Set<String> supplied;
    private final Instant execution;
    private final Instant time;

    /**
     * @param requests the texts of the listed requests, without the values of their variables
     * @param execution the wall-clock time at which the execution began
     */
    public StartingState(List<Fact> facts, List<String> requests, Instant execution, Instant now) {
        supplied = requests.stream().flatMap(request -> IdsAndTimes.SUPPLIED_ID.matcher(request).results())
                .map(id -> id.group(1)).collect(Collectors.toSet());
        this.execution = execution;
        time = now;
        for (Fact fact : facts) {
            counts.merge(fact, 1, Integer::sum);
            fact.fields().forEach((field, value) -> addIds(fact, field, IdsAndTimes.unquoted(value)));
        }
    }

    /** Makes later observations leave out the list elements of an observation of this state. */
    public void leaveOutElementsOf(Observation initial) {
        initial.only(source -> !source.part().isEmpty()).counts().forEach(listed::put);
    }

    private void addIds(Fact fact, String field, String value) {
        IdsAndTimes.RANDOM_ID.matcher(value).results().map(MatchResult::group).forEach(ids::add);
        if (IdsAndTimes.holdsId(fact, field)) {
            ids.add(value);
            keys.add(List.of(fact.source(), field, value));
        }
    }

    /**
     * Returns the changes since this state.
     *
     * @param kept the facts of the same sources as this state
     * @param others the replies to reads and the states of actors
     */
    public Observation observe(List<Fact> kept, List<Fact> others, Instant now) {
        Map<Fact, Integer> changes = new LinkedHashMap<>();
        kept.forEach(fact -> changes.merge(fact, 1, Integer::sum));
        counts.forEach((fact, count) -> changes.merge(fact, -count, Integer::sum));
        changes.values().removeIf(count -> count == 0);
        Set<String> newIds = new HashSet<>();
        changes.keySet().forEach(fact -> newIds.addAll(newKeysOf(fact)));
        others.forEach(fact -> changes.merge(fact, 1, Integer::sum));
        listed.forEach((fact, count) -> changes.merge(fact, -count, Integer::sum));
        changes.values().removeIf(count -> count == 0);
        return new Observation(changes, new Observation.KnownIds(ids, newIds, supplied),
                new ClockSpan(execution, time, now));
    }

    private List<String> newKeysOf(Fact fact) {
        List<String> added = new ArrayList<>();
        fact.fields().forEach((field, written) -> {
            String value = IdsAndTimes.unquoted(written);
            if (IdsAndTimes.isKey(fact, field) && !keys.contains(List.of(fact.source(), field, value))) {
                added.add(value);
            }
        });
        return added;
    }
}
