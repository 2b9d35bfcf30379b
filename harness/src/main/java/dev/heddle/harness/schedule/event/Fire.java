package dev.heddle.harness.schedule.event;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Form.Owned;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Escapes;
import java.util.List;
import java.util.function.UnaryOperator;

/** Firing of an actor's timer. */
public record Fire(String owner, String timer, int occurrence) implements Handover {
    public static final Verb VERB = new Verb("fire n1 TIMER #1", Fire::read);

    public Fire {
        timer = Secrets.mask(timer);
    }

    static Fire read(Form form, String rest) {
        Owned owned = form.owned(rest, " #");
        return new Fire(owned.owner(), owned.name(), owned.occurrence());
    }

    public TimerKind kind() {
        return TimerKind.of(timer);
    }

    @Override
    public String line() {
        return "fire " + owner + " " + Escapes.escape(timer) + " #" + occurrence;
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return "the timer " + shown.apply(timer) + " of " + owner + " fires";
    }

    @Override
    public List<String> nodes() {
        return List.of(Event.nodeOf(owner));
    }
}
