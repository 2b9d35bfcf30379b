package dev.heddle.harness.schedule;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The time model of an execution.
 *
 * @param latency the latencies between nodes; only simulated time uses them
 * @param beginsAt the start date that overrides the target's default, or null
 */
public record Timing(Model model, Latency latency, @Nullable StartDate beginsAt) {
    /** The rule that decides when messages arrive and timers fire. */
    public enum Model {
        /** Messages may take arbitrarily long, and timers may fire at any time. */
        ASYNCHRONOUS,
        /** Messages have an ordinary latency, timers fire when they are due, and the earliest event happens next. */
        SIMULATED;

        /** Returns the name on the command line and in files. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static final Timing ASYNCHRONOUS = new Timing(Model.ASYNCHRONOUS, Latency.DATACENTER);
    public static final Timing SIMULATED = new Timing(Model.SIMULATED, Latency.DATACENTER);

    /** Creates a timing model that uses the target's start date. */
    public Timing(Model model, Latency latency) {
        this(model, latency, null);
    }

    /** Returns the names of all models. */
    public static List<String> ids() {
        return Arrays.stream(Model.values()).map(Model::id).toList();
    }

    /**
     * Parses the text of a schedule's {@code timing} header.
     *
     * @throws IllegalArgumentException if there is no such model or latency
     */
    static Timing parse(String text) {
        int space = text.indexOf(' ');
        String model = space < 0 ? text : text.substring(0, space);
        int index = ids().indexOf(model);
        boolean hasLatency = space >= 0;
        boolean isValid = hasLatency ? index == Model.SIMULATED.ordinal() : index >= 0;
        if (!isValid) {
            throw new IllegalArgumentException("'" + text + "' is not one of " + String.join(", ", ids()));
        }
        Latency latency = hasLatency ? Latency.parse(text.substring(space + 1)) : Latency.DATACENTER;
        return new Timing(Model.values()[index], latency);
    }

    public Timing withBeginsAt(@Nullable StartDate date) {
        return new Timing(model, latency, date);
    }

    public boolean simulated() {
        return model == Model.SIMULATED;
    }

    /** Returns the text of a schedule's {@code timing} header. The date has a separate header. */
    public String id() {
        return model.id() + (latency.equals(Latency.DATACENTER) ? "" : " " + latency.id());
    }
}
