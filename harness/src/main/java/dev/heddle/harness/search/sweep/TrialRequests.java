package dev.heddle.harness.search.sweep;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.delivery.Node;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The requests of one execution. A trial repeats the kind of a surveyed request, but with new random values, because
 * scenarios rely on random ids being unique.
 */
final class TrialRequests {
    /** The attempts to draw a request of a particular kind. */
    private static final int MAX_DRAWS = 32;

    private final SweepContext context;
    private final Workload workload;
    private int sent;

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
        Workload.Draw surveyed = draw(number, 0);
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

    private Workload.Draw drawLike(Workload.Draw model) {
        String kind = CallPurpose.withoutIds(model.text());
        return IntStream.range(0, MAX_DRAWS).mapToObj(attempt -> draw(sent, attempt))
                .filter(draw -> draw != null && CallPurpose.withoutIds(draw.text()).equals(kind))
                .findFirst().orElseGet(() -> draw(sent, 0));
    }

    private Workload.Draw draw(int position, int attempt) {
        return workload.next(sent, Rng.ofExecution(Mix64.mix(context.seed()) + attempt, position));
    }
}
