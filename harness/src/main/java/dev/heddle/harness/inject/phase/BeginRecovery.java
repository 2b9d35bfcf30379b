package dev.heddle.harness.inject.phase;

import dev.heddle.harness.inject.LastEvent;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.world.World;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * The start of the recovery phase: the last phase of an execution or of a round, in which the system runs without
 * faults.
 *
 * <p>The steps of the recovery phase follow a fixed rule, so schedules do not contain them and a replay recomputes
 * them.
 *
 * @param millis the maximum simulated duration of the recovery phase, in milliseconds
 */
public record BeginRecovery(int millis) implements LastEvent {
    public static final Verb VERB =
            new Verb("recovery-phase 10s", (form, rest) -> new BeginRecovery(millis(form, rest)));
    private static final int SECOND = 1000;

    public BeginRecovery {
        if (millis < 1) {
            throw new IllegalArgumentException("the 'recovery-phase' duration must be positive, was " + millis + " ms");
        }
    }

    private static int millis(Form form, String text) {
        boolean small = text.endsWith("ms");
        if (!text.endsWith("s")) {
            throw form.mismatch();
        }
        int number = form.number(text.substring(0, text.length() - (small ? 2 : 1)));
        if (!small && number > Integer.MAX_VALUE / SECOND) {
            throw form.mismatch();
        }
        return small ? number : number * SECOND;
    }

    @Override
    public String line() {
        return "recovery-phase " + duration();
    }

    private String duration() {
        return millis % SECOND == 0 ? millis / SECOND + "s" : millis + "ms";
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return "faults stop, and the system has " + duration() + " to recover";
    }

    @Override
    public boolean possible(World world) {
        return world.phases().isBeforeRecovery();
    }

    @Override
    public String blockedReason(World world) {
        return "this round already has a recovery phase; put a 'next round' event before this one";
    }

    @Override
    public void applyTo(World world) {
        world.operator().beginRecovery(TimeUnit.MILLISECONDS.toNanos(millis));
    }
}
