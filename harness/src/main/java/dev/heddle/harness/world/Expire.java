package dev.heddle.harness.world;

import dev.heddle.harness.schedule.Escapes;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Verb;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A timer expires while its actor is busy or has messages to handle. The timer can no longer be cancelled, and its own
 * message waits in the mailbox until a {@link Fire} of the same timer.
 */
public record Expire(Fire fire) implements ReplayableEvent {
    public static final Verb VERB = new Verb("expire n1 TIMER #1", (form, rest) -> new Expire(Fire.read(form, rest)));

    @Override
    public String line() {
        return "expire " + fire.owner() + " " + Escapes.escape(fire.timer()) + " #" + fire.occurrence();
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return "the timer " + shown.apply(fire.timer()) + " of " + fire.owner()
                + " expires, and its message waits in the mailbox";
    }

    @Override
    public List<String> nodes() {
        return fire.nodes();
    }

    @Override
    public boolean faultFree() {
        return true;
    }

    @Override
    public Action find(World world, Match match) {
        Timer found = match.pick(world.timersOf(fire.owner()), fire.timer(), fire.occurrence());
        return found == null || found.owner().barrier != null ? null : new Expiry(found);
    }

    @Override
    public String hindrance(World world) {
        return fire.hindrance(world);
    }

    /** The expiry of one timer. */
    public record Expiry(Timer timer) implements Action {
        @Override
        public void applyTo(World world) {
            world.expire(timer);
        }

        @Override
        public Event toEvent() {
            return new Expire((Fire) timer.toEvent());
        }
    }
}
