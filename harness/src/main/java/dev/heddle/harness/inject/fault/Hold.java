package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A short stall in simulated time: an actor and its tasks, or a thread, are descheduled. A stall does not count as a
 * fault, because stalls happen on every machine. The search does not draw stalls; they are for the debugger and for
 * edited schedules.
 *
 * @param millis the length of the stall, in milliseconds
 */
public record Hold(String owner, long millis) implements ExternalAction {
    private static final int NANOS_PER_MILLI = 1_000_000;
    public static final Verb VERB = new Verb("hold n1/worker for 5ms", Hold::read);

    private static Event read(Form form, String rest) {
        String[] words = rest.split(" ");
        if (words.length != 3 || !words[1].equals("for") || !words[2].endsWith("ms")) {
            throw form.mismatch();
        }
        return new Hold(form.name(words[0]), form.number(words[2].substring(0, words[2].length() - "ms".length())));
    }

    @Override
    public String line() {
        return "hold " + owner + " for " + millis + "ms";
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return owner + " is descheduled for " + millis + " ms";
    }

    @Override
    public List<String> nodes() {
        return List.of(Event.nodeOf(owner));
    }

    @Override
    public boolean faultFree() {
        return true;
    }

    @Override
    public boolean possible(World world) {
        return world.simulated() && world.node(Event.nodeOf(owner)) != null;
    }

    @Override
    public void applyTo(World world) {
        Endpoint actor = world.port().endpoint(world.requireNode(Event.nodeOf(owner)), owner);
        world.time().hold(actor, world.nowNanos() + millis * NANOS_PER_MILLI);
    }
}
