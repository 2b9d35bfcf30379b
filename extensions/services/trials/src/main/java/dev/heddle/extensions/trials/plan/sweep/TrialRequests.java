package dev.heddle.extensions.trials.plan.sweep;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.delivery.Node;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one execution. A trial repeats the kind of a surveyed request, but with new random values, because
 * scenarios rely on random ids being unique.
 */
final class TrialRequests {
    /** The attempts to draw a request like a given one. They are much cheaper than a trial that misses its call. */
    private static final int MAX_DRAWS = 200;

    private final SweepContext context;
    private final RequestSequence sequence;
    private final Workload workload;
    private int sent;

    /** @param clients the client nodes that accept the request. Only they tell different clients' sessions apart. */
    private record Kind(String name, List<String> clients) {}

    TrialRequests(SweepContext context, RequestSequence sequence) {
        this.sequence = sequence;
        this.context = context;
        workload = context.settings().workload();
    }

    /** Returns the number of requests that the scenario still allows. */
    int left() {
        return context.maxCommands() - sent;
    }

    /** Returns a request like the survey's request with the given 0-based number, or null if none can be sent. */
    @Nullable
    Action next(int number) {
        World world = context.world();
        Workload.Draw surveyed = sequence.draw(context, number, sent);
        if (surveyed == null) {
            return null;
        }
        // At its position in the survey, a request has not been sent before, so its ids are still unique.
        // A listed request gets new ones each time.
        boolean hasUniqueIds = number == sent || sequence.isList();
        Workload.Draw draw = hasUniqueIds ? surveyed : drawLike(surveyed);
        if (draw == null) {
            return null;
        }
        List<String> receivers = world.nodes().stream().filter(Node::up).map(Node::name)
                .filter(node -> workload.addresses(node) && draw.receivers().test(node)).toList();
        if (receivers.isEmpty() || left() == 0) {
            return null;
        }
        sent++;
        Command command = new Command("c" + (1 + number % context.settings().clients()),
                receivers.get(number % receivers.size()), draw.text()).masked(world.operator());
        return command.possible(world) ? command : null;
    }

    private Kind kindOf(Workload.Draw draw) {
        World world = context.world();
        List<String> clients =
                world.nodes().stream().filter(Node::isClient).map(Node::name).filter(draw.receivers()).toList();
        return new Kind(world.port().calls().kindOf(draw.text()), clients);
    }

    /** Returns a request with the model's text but for its ids, or else one of its kind, or else any; or null. */
    private Workload.@Nullable Draw drawLike(Workload.Draw model) {
        String text = CallPurpose.withoutIds(model.text());
        Optional<Workload.Draw> sameText = drawUntil(draw -> CallPurpose.withoutIds(draw.text()).equals(text));
        if (sameText.isPresent()) {
            return sameText.get();
        }
        Kind kind = kindOf(model);
        Optional<Workload.Draw> sameKind = drawUntil(draw -> kindOf(draw).equals(kind));
        if (sameKind.isPresent()) {
            return sameKind.get();
        }
        return draw(0);
    }

    private Optional<Workload.Draw> drawUntil(Predicate<Workload.Draw> wanted) {
        return IntStream.range(0, MAX_DRAWS).mapToObj(this::draw).filter(Objects::nonNull).filter(wanted).findFirst();
    }

    private Workload.@Nullable Draw draw(int attempt) {
        return workload.next(sent, sequence.rng(context.seed(), sent, attempt));
    }
}
