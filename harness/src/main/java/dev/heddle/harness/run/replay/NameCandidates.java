package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.Match;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The replacements of names that would have made the first skipped delivery of an execution possible. A name can only
 * be replaced if the execution lacks it, and only by one that the saved schedule lacks.
 */
final class NameCandidates implements StepFollower.Listener {
    /** The reach of an execution that has skipped no delivery. */
    static final int END = Integer.MAX_VALUE;
    private static final int MAX_REPLACEMENTS = 8;

    private final Set<String> recorded;
    /** The names that the execution has shown, in the events that have happened and in pending steps. */
    private final Set<String> present = new HashSet<>();
    private final Set<Map<String, String>> replacements = new LinkedHashSet<>();
    private int awaited;
    private int firstSkipped = END;

    NameCandidates(Schedule saved) {
        recorded = saved.events().stream().flatMap(event -> DeliveryNames.of(event).stream())
                .collect(Collectors.toSet());
    }

    int firstSkipped() {
        return firstSkipped;
    }

    List<Map<String, String>> replacements() {
        List<Map<String, String>> possible = new ArrayList<>(replacements);
        possible.removeIf(
                names -> names.keySet().stream().anyMatch(name -> recorded.contains(name) && present.contains(name)));
        return possible;
    }

    @Override
    public void isImpossible(NumberedEvent event, List<Match> rules, World world) {
        if (firstSkipped != END) {
            return;
        }
        if (event.number() != awaited) {
            awaited = event.number();
            replacements.clear();
        }
        List<String> wanted = DeliveryNames.of(event.event());
        for (int i = 0; i < world.model().choices() && replacements.size() < MAX_REPLACEMENTS; i++) {
            List<String> pending = DeliveryNames.of(world.model().choice(i).toEvent());
            present.addAll(pending);
            Map<String, String> names = differences(wanted, pending);
            if (!names.isEmpty() && Follower.find(DeliveryNames.replaced(event.event(), names), rules, world) != null) {
                replacements.add(names);
            }
        }
    }

    @Override
    public void isPerformed(NumberedEvent event) {
        if (firstSkipped == END) {
            present.addAll(DeliveryNames.of(event.event()));
        }
    }

    @Override
    public void isSkipped(NumberedEvent event) {
        if (event.event().delivery() != null) {
            firstSkipped = Math.min(firstSkipped, event.number());
        }
    }

    /** Returns no replacement unless each name that differs is new, and an actor remains an actor. */
    private Map<String, String> differences(List<String> wanted, List<String> pending) {
        if (wanted.size() != pending.size()) {
            return Map.of();
        }
        Map<String, String> names = new HashMap<>();
        for (int i = 0; i < wanted.size(); i++) {
            String name = pending.get(i);
            if (name.equals(wanted.get(i))) {
                continue;
            }
            if (recorded.contains(name) || name.startsWith("/") != wanted.get(i).startsWith("/")) {
                return Map.of();
            }
            names.put(wanted.get(i), name);
        }
        return names;
    }
}
