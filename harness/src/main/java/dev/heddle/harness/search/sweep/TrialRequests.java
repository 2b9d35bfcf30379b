package dev.heddle.harness.search.sweep;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.HookError;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The requests of one execution. A trial repeats the kind of a surveyed request, but with new random values, because
 * scenarios rely on random ids being unique.
 */
final class TrialRequests {
    /** The attempts to draw a request of a particular kind. */
    private static final int MAX_DRAWS = 32;
    /** The draws that are searched for further kinds of request, and the most kinds that fit into a survey. */
    private static final int SAMPLED_REQUESTS = 256;
    private static final int MAX_RARE_KINDS = 24;

    private final SweepContext context;
    private final Workload workload;
    private int sent;
    /** The cached result of {@link #rareKinds()}. */
    private List<Integer> rareKinds;

    TrialRequests(SweepContext context) {
        this.context = context;
        workload = context.settings().workload();
    }

    /** Returns the number of requests that the scenario still allows. */
    int left() {
        return context.maxCommands() - sent;
    }

    /** Returns a request like the survey's request with the given 0-based number, or null if none can be sent. */
    Action next(int number) {
        World world = context.world();
        Workload.Draw surveyed = surveyed(number);
        Workload.Draw draw = number == sent || surveyed == null ? surveyed : drawLike(surveyed);
        List<String> receivers = world.nodes().stream().filter(Node::up).map(Node::name)
                .filter(node -> draw != null && workload.addresses(node) && draw.receivers().test(node)).toList();
        if (receivers.isEmpty() || left() == 0) {
            return null;
        }
        sent++;
        Command command = new Command("c" + (1 + number % context.settings().clients()),
                receivers.get(number % receivers.size()), draw.text()).masked(world.operator());
        return command.possible(world) ? command : null;
    }

    /** Returns the number of requests in the larger survey. */
    int surveySize() {
        return SweepContext.SURVEY_REQUESTS + rareKinds().size();
    }

    /** Returns a request of the survey: first some random ones, and then one of each kind that those lack. */
    private Workload.Draw surveyed(int number) {
        int rare = number - SweepContext.SURVEY_REQUESTS;
        List<Integer> positions = rare < 0 ? List.of() : rareKinds();
        return draw(rare >= 0 && rare < positions.size() ? positions.get(rare) : number, 0);
    }

    /** Returns the positions at which the workload yields kinds of request that its first few draws lack. */
    private List<Integer> rareKinds() {
        if (rareKinds == null) {
            try {
                rareKinds = findRareKinds();
            } catch (HookError broken) {
                // The execution that draws such a request reports the error, with its schedule.
                rareKinds = List.of();
            }
        }
        return rareKinds;
    }

    private List<Integer> findRareKinds() {
        Set<String> kinds = new HashSet<>();
        List<Integer> positions = new ArrayList<>();
        for (int i = 0; i < SAMPLED_REQUESTS && positions.size() < MAX_RARE_KINDS; i++) {
            boolean first = i < SweepContext.SURVEY_REQUESTS;
            // Negative positions share no random ids with the requests that follow a trial.
            int position = first ? i : -i;
            int count = first ? i : SweepContext.SURVEY_REQUESTS + positions.size();
            if (count >= context.maxCommands()) {
                break;
            }
            Workload.Draw draw = workload.next(count, rng(position, 0));
            boolean isNew = draw != null && kinds.add(kindOf(draw));
            if (isNew && !first) {
                positions.add(position);
            }
        }
        return positions;
    }

    /** Returns the kind of a request. Only their receivers tell the sessions of different clients apart. */
    private String kindOf(Workload.Draw draw) {
        World world = context.world();
        List<String> clients =
                world.nodes().stream().filter(Node::isClient).map(Node::name).filter(draw.receivers()).toList();
        return world.port().calls().kindOf(draw.text()) + clients;
    }

    private Workload.Draw drawLike(Workload.Draw model) {
        String text = CallPurpose.withoutIds(model.text());
        return drawUntil(draw -> CallPurpose.withoutIds(draw.text()).equals(text))
                .or(() -> drawUntil(draw -> kindOf(draw).equals(kindOf(model)))).orElseGet(() -> draw(sent, 0));
    }

    private Optional<Workload.Draw> drawUntil(Predicate<Workload.Draw> wanted) {
        return IntStream.range(0, MAX_DRAWS).mapToObj(attempt -> draw(sent, attempt)).filter(Objects::nonNull)
                .filter(wanted).findFirst();
    }

    private Workload.Draw draw(int position, int attempt) {
        return workload.next(sent, rng(position, attempt));
    }

    private Rng rng(int position, int attempt) {
        return Rng.ofExecution(Mix64.mix(context.seed()) + attempt, position);
    }
}
