package dev.heddle.minimizer.engine;

import dev.heddle.harness.delivery.Channel;
import dev.heddle.harness.delivery.Message;
import dev.heddle.harness.delivery.Pending;
import dev.heddle.harness.event.Action;
import dev.heddle.harness.event.Arrive;
import dev.heddle.harness.event.Deliver;
import dev.heddle.harness.replay.Match;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.strategy.Strategy;
import dev.heddle.harness.world.World;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.EventShape;
import dev.heddle.minimizer.Matching;
import java.util.ArrayList;
import java.util.List;

/** Replays a candidate leniently. Another message of the same kind may replace one that does not exist. */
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
    public Action choose(World world) {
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

    /** Returns the other matchings that would have made the same choices. */
    List<Matching> equivalentMatchings() {
        boolean unambiguous = replacements == 0 || replacements == 1 && matching != Matching.EQUAL;
        return Matching.SELECTIVE.stream()
                .filter(other -> other != matching && matching != Matching.IN_TURN && unambiguous)
                .filter(other -> replacements == 0 || other != Matching.EQUAL)
                .toList();
    }

    private Action replacement(Event event, Event.Envelope envelope, World world) {
        Message ready = event instanceof Arrive ? null : ready(envelope, world);
        if (ready != null) {
            replacements = Math.max(replacements, 1);
            return matching == Matching.EQUAL ? null : apply(event, ready, world);
        }
        Channel channel = world.channel(envelope.from(), envelope.to());
        if (channel == null || !channel.deliverable()) {
            return null;
        }
        if (matching == Matching.IN_TURN) {
            int index = find(channel, envelope.text());
            if (index >= channel.choices()) {
                // Deliver the head of the channel, then retry this event.
                next--;
                return channel.get(0);
            }
            return index < 0 ? null : apply(event, channel.get(index), world);
        }
        List<Message> sameKind = sameKind(channel, EventShape.kind(envelope.text()));
        replacements = Math.max(replacements, sameKind.size());
        if (sameKind.isEmpty() || matching == Matching.EQUAL) {
            return null;
        }
        return apply(event, sameKind.get(matching == Matching.FIRST_OF_KIND ? 0 : sameKind.size() - 1), world);
    }

    /** Returns a message of the same kind between the same actors that is next in its mailbox, or null. */
    private static Message ready(Event.Envelope envelope, World world) {
        for (Pending pending : world.ready()) {
            if (pending instanceof Message message && message.to().name().equals(envelope.to())
                    && message.from().name().equals(envelope.from())
                    && EventShape.kind(message.text()).equals(EventShape.kind(envelope.text()))) {
                return message;
            }
        }
        return null;
    }

    private static Action apply(Event event, Message message, World world) {
        return event instanceof Deliver
                ? message
                : Match.EARLIEST.find(event.withMessage(message.envelope()), world);
    }

    /** Returns the index of the first message with this text, else of the first of its kind, or -1. */
    private static int find(Channel channel, String text) {
        int sameKind = -1;
        for (int i = 0; i < channel.size(); i++) {
            String other = channel.get(i).text();
            if (other.equals(text)) {
                return i;
            } else if (sameKind < 0 && EventShape.kind(other).equals(EventShape.kind(text))) {
                sameKind = i;
            }
        }
        return sameKind;
    }

    private static List<Message> sameKind(Channel channel, String kind) {
        List<Message> messages = new ArrayList<>();
        for (int i = 0; i < channel.choices(); i++) {
            if (EventShape.kind(channel.get(i).text()).equals(kind)) {
                messages.add(channel.get(i));
            }
        }
        return messages;
    }
}
