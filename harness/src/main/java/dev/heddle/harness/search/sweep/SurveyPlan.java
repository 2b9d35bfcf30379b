package dev.heddle.harness.search.sweep;

import dev.heddle.harness.inject.command.RequestCatalog;
import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The choice of the next survey. The first two send one request and several. More follow while some kind of request has
 * not succeeded in any, because the calls that it causes are still unknown.
 */
final class SurveyPlan {
    /** The consecutive surveys without a newly served kind after which the rest is left to the random executions. */
    private static final int MAX_FRUITLESS = 2;
    /** The most requests that leave the second half of a round idle, where polls are recognized. */
    private static final int MAX_REQUESTS = 24;

    private final SweepContext context;
    private final RequestCatalog catalog;
    private final Set<String> idleClients = new TreeSet<>();
    private RequestResults results = RequestResults.NONE;
    private int completed;
    private int fruitless;

    SurveyPlan(SweepContext context) {
        this.context = context;
        catalog = context.settings().workload().catalog();
        idleClients.addAll(context.coordinator().target().declarations().clients());
    }

    /** Returns the next survey, or empty if there have been enough. */
    Optional<FaultTrial> next() {
        if (completed == 0) {
            return survey(RequestSequence.FIRST, 1);
        }
        if (completed < usualSurveys()) {
            return survey(RequestSequence.FIRST, SweepContext.SURVEY_REQUESTS);
        }
        if (context.maxCommands() == 0 || open() == 0 || fruitless == MAX_FRUITLESS) {
            return Optional.empty();
        }
        List<String> focus = new ArrayList<>(unserved(catalog.kinds()));
        // If a survey has room for few requests, a kind that always fails must not keep the others waiting.
        Collections.rotate(focus, -completed);
        return survey(new RequestSequence(completed, List.copyOf(focus)),
                Math.min(MAX_REQUESTS, SweepContext.SURVEY_REQUESTS + 2 * focus.size()));
    }

    private int usualSurveys() {
        return context.maxCommands() > 1 ? 2 : 1;
    }

    private Optional<FaultTrial> survey(RequestSequence sequence, int requests) {
        return Optional.of(FaultTrial.withoutFaults(sequence, Math.min(requests, context.maxCommands())));
    }

    /** Records the survey that has just ended. */
    void completed(World world) {
        int openBefore = open();
        results = results.plus(RequestResults.of(world, catalog));
        world.clients().stream().filter(event -> event.begins(ClientEvent.Role.SESSION))
                .forEach(session -> idleClients.remove(world.name(session.node())));
        results.byKind().keySet().stream().filter(results::hasSucceeded)
                .forEach(kind -> world.port().remark(new Remark(Remark.Topic.SURVEYED_REQUEST, kind)));
        completed++;
        fruitless = completed <= usualSurveys() || open() < openBefore ? 0 : fruitless + 1;
    }

    private int open() {
        return unserved(catalog.kinds()).size() + unserved(results.calls().keySet()).size() + idleClients.size();
    }

    private List<String> unserved(Collection<String> kinds) {
        return kinds.stream().filter(kind -> !results.hasSucceeded(kind)).toList();
    }
}
