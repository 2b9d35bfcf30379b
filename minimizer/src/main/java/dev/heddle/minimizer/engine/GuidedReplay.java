package dev.heddle.minimizer.engine;

import dev.heddle.harness.inject.Match;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Arrive;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Channel;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.EventShape;
import dev.heddle.minimizer.Matching;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A strategy that replays a candidate leniently. Another message of the same kind may replace one that does not exist.
 */
final class GuidedReplay implements Strategy {
    private final List<Event> events;
    private final Matching matching;
    private int next;
    /** The largest number of messages of the same kind that could have replaced a missing one. */
    private int replacements;

    GuidedReplay(Candidate candidate) {
        events = candidate.schedule().events();
        matching = candidate.matching();
    }

    @Override
    public @Nullable Action choose(World world) {
        while (next < events.size()) {
            Event event = events.get(next++);
            Action action = Match.EARLIEST.find(event, world);
            if (action == null && event.delivery() instanceof Deliver deliver) {
                action = replacement(event, deliver.message(), world);
            }
            if (action != null) {
                return action;
            }
        }
        return null;
    }

    /** Returns the other matching modes that would have made the same choices. */
    List<Matching> equivalentMatchings() {
        if (matching == Matching.IN_TURN) {
            return List.of();
        }
        if (replacements == 0) {
            return Matching.SELECTIVE.stream().filter(other -> other != matching).toList();
        }
        if (replacements == 1 && matching != Matching.EQUAL) {
            // The only message of its kind is both the first and the last.
            return Matching.SELECTIVE.stream().filter(other -> other != matching && other != Matching.EQUAL).toList();
        }
        return List.of();
    }

    private @Nullable Action replacement(Event event, Event.Envelope envelope, World world) {
        Message ready = event instanceof Arrive ? null : findReady(envelope, world.ready());
        if (ready != null) {
            replacements = Math.max(replacements, 1);
            return matching == Matching.EQUAL ? null : apply(event, ready, world);
        }
        Channel channel = world.channel(envelope.from(), envelope.to());
        if (channel == null || !channel.deliverable()) {
            return null;
        }
        if (matching == Matching.IN_TURN) {
            // Prefer the first message with the same text to the first of its kind.
            List<Integer> all = sameKind(channel, channel.size(), envelope);
            int index = all.stream().filter(i -> channel.get(i).hasText(envelope.text())).findFirst()
                    .orElse(all.isEmpty() ? -1 : all.get(0));
            if (index >= channel.choices()) {
                // Deliver the head of the channel, then retry this event.
                next--;
                return channel.get(0);
            }
            return index < 0 ? null : apply(event, channel.get(index), world);
        }
        List<Integer> sameKind = sameKind(channel, channel.choices(), envelope);
        replacements = Math.max(replacements, sameKind.size());
        if (sameKind.isEmpty() || matching == Matching.EQUAL) {
            return null;
        }
        int index = sameKind.get(matching == Matching.FIRST_OF_KIND ? 0 : sameKind.size() - 1);
        return apply(event, channel.get(index), world);
    }

    /** Returns the positions of the messages of an envelope's kind, among the first messages in a channel. */
    private static List<Integer> sameKind(Channel channel, int first, Event.Envelope envelope) {
        String kind = EventShape.kind(envelope.text());
        return IntStream.range(0, first).filter(i -> EventShape.kind(channel.get(i).text()).equals(kind)).boxed()
                .toList();
    }

    /** Returns a message of the same kind between the same actors that is next in its mailbox, or null. */
    private static @Nullable Message findReady(Event.Envelope envelope, List<Pending> ready) {
        for (Pending pending : ready) {
            if (pending instanceof Message message && message.to().name().equals(envelope.to())
                    && message.from().name().equals(envelope.from())
                    && EventShape.kind(message.text()).equals(EventShape.kind(envelope.text()))) {
                return message;
            }
        }
        return null;
    }

    private static @Nullable Action apply(Event event, Message message, World world) {
        if (event instanceof Deliver) {
            return message;
        }
        Event redirected = Objects.requireNonNull(event.withMessage(message.envelope()));
        return Match.EARLIEST.find(redirected, world);
    }
}
