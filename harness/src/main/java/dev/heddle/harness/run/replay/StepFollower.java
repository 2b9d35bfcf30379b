package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.Match;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.MessageValues;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Channel;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.Timer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A follower in asynchronous time. If an event is not possible, it runs steps that the schedule lacks, beginning with
 * those that are the most likely to be new in the code. It also runs such steps after the last event.
 */
final class StepFollower extends Follower {
    /** The number of later events whose steps are not run ahead of their turn. */
    private static final int LOOKAHEAD = 200;

    /** @param isLeftOut true if the schedule has other steps of this kind, and so has probably left out this one */
    private record Candidate(Pending step, boolean isInTheWay, boolean isLeftOut) {}

    /** A listener for what becomes of each event when it is its turn. */
    interface Listener {
        Listener NONE = new Listener() {};

        /** Called before each step that is added for an event, and before the event is skipped. */
        default void isImpossible(NumberedEvent event, List<Match> rules, World world) {}

        default void isPerformed(NumberedEvent event) {}

        default void isSkipped(NumberedEvent event) {}
    }

    private final FollowerStyle style;
    private final Listener listener;
    private final Rng rng;
    private final List<Handover> allDeliveries;
    private final Map<String, MessageValues> valuesByText = new HashMap<>();
    private @Nullable Event awaited;
    private int awaitedNumber;
    private int addedSteps;

    StepFollower(List<NumberedEvent> events, PreemptionSites.Observer observer, FollowerStyle style, Rng rng,
            Listener listener) {
        super(events, observer);
        this.style = style;
        this.rng = rng;
        this.listener = listener;
        allDeliveries = deliveriesOf(events);
    }

    private static List<Handover> deliveriesOf(List<NumberedEvent> events) {
        return events.stream().limit(LOOKAHEAD).map(event -> event.event().delivery())
                .filter(Handover.class::isInstance).map(Handover.class::cast).toList();
    }

    @Override
    boolean isToBeRepeated(Action action, Event event) {
        boolean hasOnlyArrived = event instanceof Handover && action instanceof Pending step && step.isQueued();
        return (hasOnlyArrived && style.patience() > 0) || super.isToBeRepeated(action, event);
    }

    @Override
    Event asUnreached(Event event) {
        return event;
    }

    @Override
    @Nullable
    Action follow(World world) {
        while (!remaining().isEmpty()) {
            Event event = remaining().getFirst().event();
            await(remaining().getFirst());
            Action action = find(event, style.rules(), world);
            if (action == null) {
                listener.isImpossible(remaining().getFirst(), style.rules(), world);
            }
            boolean mayAdd = action == null ? !event.isRepair() : rng.chance(style.earlyStepProbability());
            Action added = mayAdd ? addStep(event, world, action != null) : null;
            if (added != null) {
                return added;
            }
            if (action != null) {
                listener.isPerformed(remaining().getFirst());
                return perform(action, world);
            }
            listener.isSkipped(remaining().getFirst());
            skip(event, world);
        }
        if (awaited == null) {
            return null;
        }
        await(new NumberedEvent(NumberedEvent.ADDED, awaited));
        return addStep(Objects.requireNonNull(awaited), world, false);
    }

    private void await(NumberedEvent next) {
        addedSteps = next.number() == awaitedNumber ? addedSteps : 0;
        awaitedNumber = next.number();
        awaited = next.event();
    }

    /** @param onlyQueued true to consider only the steps that already wait on their nodes */
    private @Nullable Action addStep(Event event, World world, boolean onlyQueued) {
        if (addedSteps >= style.patience()) {
            return null;
        }
        List<Handover> later = deliveriesOf(remaining());
        List<Candidate> steps = IntStream.range(0, world.model().choices()).mapToObj(world.model()::choice)
                .filter(step -> step.isQueued() || !onlyQueued)
                .map(step -> new Candidate(step, isInTheWay(step, event), !step.isQueued() && hasKnownKind(step)))
                .filter(one -> one.isInTheWay || later.stream().noneMatch(own -> mayBe(one.step, own)))
                .sorted(likeliestFirst(event)).toList();
        if (steps.isEmpty()) {
            return null;
        }
        int index = 0;
        while (rng.chance(style.passOverProbability())) {
            index++;
        }
        addedSteps++;
        return add(steps.get(index % steps.size()).step);
    }

    /** Orders steps by the chance that they make an event possible. */
    private static Comparator<Candidate> likeliestFirst(Event event) {
        String sender = event.delivery() instanceof Deliver deliver ? Event.nodeOf(deliver.message().from()) : "";
        return Comparator.comparing((Candidate one) -> !one.isInTheWay).thenComparing(Candidate::isLeftOut)
                .thenComparing(one -> !one.step.isQueued() && one.step instanceof Timer)
                .thenComparing(one -> !nodeOf(one.step).equals(sender))
                .thenComparing(one -> !event.concerns(nodeOf(one.step))).thenComparingLong(one -> one.step.serial());
    }

    private static String nodeOf(Pending step) {
        return step.receiver().requireNode().name();
    }

    /** Returns true for the first message on a channel on which the message of an event comes later. */
    private boolean isInTheWay(Pending step, Event event) {
        if (!(step instanceof Message first && event.delivery() instanceof Deliver deliver)) {
            return false;
        }
        Channel channel = first.channel();
        return channel != null && first.from().name().equals(deliver.message().from())
                && IntStream.range(channel.choices(), channel.size()).anyMatch(i -> mayBe(channel.get(i), deliver));
    }

    private boolean mayBe(Pending step, Handover delivery) {
        return step.receiver().name().equals(delivery.owner())
                && valuesOf(textOf(delivery)).areKeptIn(valuesOf(step.text()));
    }

    private boolean hasKnownKind(Pending step) {
        MessageValues values = valuesOf(step.text());
        return allDeliveries.stream().anyMatch(delivery -> valuesOf(textOf(delivery)).hasKindOf(values));
    }

    private MessageValues valuesOf(String text) {
        return valuesByText.computeIfAbsent(text, _ -> new MessageValues(Secrets.mask(text)));
    }

    static String textOf(Handover delivery) {
        return switch (delivery) {
            case Deliver deliver -> deliver.message().text();
            case Fire fire -> fire.timer();
            case Run run -> run.task();
        };
    }
}
