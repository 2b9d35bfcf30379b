package dev.heddle.harness.schedule.event;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.support.text.Escapes;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A deviation from the default schedule: one step waits longer for a thread, or one timer is late.
 *
 * @param micros the additional wait, in microseconds
 */
public record Postpone(StepId step, int micros) implements Event.External, Action {
    private static final String UNIT = "us";

    public static final Verb VERB = new Verb("postpone n1/worker LABEL #1 by 40us", Postpone::read);

    private static Postpone read(Form form, String rest) {
        int by = rest.lastIndexOf(" by ");
        if (by < 0 || !rest.endsWith(UNIT)) {
            throw form.mismatch();
        }
        Form.Owned step = form.owned(rest.substring(0, by), " #");
        return new Postpone(new StepId(step.owner(), step.name(), step.occurrence()),
                form.number(rest.substring(by + " by ".length(), rest.length() - UNIT.length())));
    }

    @Override
    public String line() {
        return "postpone " + step.owner() + " " + Escapes.escape(step.label()) + " #" + step.occurrence() + " by "
                + micros + UNIT;
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return step.label() + " #" + step.occurrence() + " of " + step.owner() + " will be " + micros + " µs late";
    }

    @Override
    public List<String> nodes() {
        return List.of(Event.nodeOf(step.owner()));
    }

    @Override
    public boolean faultFree() {
        return true;
    }

    @Override
    public List<Event> milderForms() {
        return Form.rounder(micros).stream().<Event>map(shorter -> new Postpone(step, shorter.intValue())).toList();
    }

    @Override
    public Event toEvent() {
        return this;
    }
}
