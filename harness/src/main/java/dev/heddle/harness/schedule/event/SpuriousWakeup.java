package dev.heddle.harness.schedule.event;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A deviation from the default schedule: a wait returns at once, without a signal, an interrupt or a timeout.
 *
 * @param location the application's line that waits, such as {@code Cache.java:41}
 * @param occurrence the 1-based number of the wait among those of its owner on that line
 */
public record SpuriousWakeup(String owner, String location, int occurrence) implements Event.External, Action {
    public static final Verb VERB = new Verb("spurious-wakeup n1/cache at Cache.java:41", SpuriousWakeup::read);

    /** The beginning of the label of a wait's {@link #step}, which its location follows. */
    public static final String WAIT = "wait at ";

    /** Returns the wake-up of the wait with the given {@link #step}. */
    public static SpuriousWakeup of(StepId wait) {
        return new SpuriousWakeup(wait.owner(), wait.label().substring(WAIT.length()), wait.occurrence());
    }

    private static SpuriousWakeup read(Form form, String rest) {
        Preempt point = Preempt.readPoint(form, rest);
        return new SpuriousWakeup(point.owner(), point.location(), point.occurrence());
    }

    /** Returns the name of the wait, in the form that steps have. */
    public StepId step() {
        return new StepId(owner, WAIT + location, occurrence);
    }

    @Override
    public String line() {
        return "spurious-wakeup " + owner + " at " + location + (occurrence == 1 ? "" : " #" + occurrence);
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return owner + " will wake up spuriously at " + location;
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
    public Event toEvent() {
        return this;
    }
}
