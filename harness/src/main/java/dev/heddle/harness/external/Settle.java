package dev.heddle.harness.external;

import dev.heddle.harness.replay.ExternalAction;
import dev.heddle.harness.replay.LastEvent;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.world.World;
import java.util.List;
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
public record Settle(int millis) implements LastEvent {
    public static final Verb VERB = new Verb("settle 10s", (form, rest) -> new Settle(millis(form, rest)));
    private static final int SECOND = 1000;

    public Settle {
        if (millis < 1) {
            throw new IllegalArgumentException("the 'settle' duration must be positive, was " + millis + " ms");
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
        return "settle " + duration();
    }

    private String duration() {
        return millis % SECOND == 0 ? millis / SECOND + "s" : millis + "ms";
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return "faults stop, and the system has " + duration() + " to recover";
    }

    @Override
    public void applyTo(World world) {
        world.recoveryPhase().begin(world.nowNanos(), millis * 1_000_000L);
    }

    /** The beginning of another round of commands and faults, after a recovery phase in simulated time. */
    public record NextRound() implements ExternalAction {
        public static final Verb VERB = new Verb("next round", (form, rest) -> {
            if (!rest.equals("round")) {
                throw form.mismatch();
            }
            return new NextRound();
        });

        @Override
        public String line() {
            return "next round";
        }

        @Override
        public String words(UnaryOperator<String> shown) {
            return "the next round of commands and faults begins";
        }

        @Override
        public List<String> nodes() {
            return List.of();
        }

        @Override
        public boolean faultFree() {
            return true;
        }

        @Override
        public boolean ends(Event earlier) {
            return earlier instanceof Settle;
        }

        @Override
        public boolean possible(World world) {
            return world.recoveryPhase().passed();
        }

        @Override
        public String blockedReason(World world) {
            return "'next round' requires simulated time and a preceding 'settle' event";
        }

        @Override
        public void applyTo(World world) {
            world.operator().beginRound();
        }
    }
}
