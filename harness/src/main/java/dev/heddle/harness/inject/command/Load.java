package dev.heddle.harness.inject.command;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.load.LoadShape;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The start of a load, such as {@code load 50/s for 120s ramp 20s}. Its requests follow from the seed. */
public record Load(LoadShape shape) implements ExternalAction {
    public static final Verb VERB = new Verb("load 50/s for 120s ramp 20s", Load::read);

    private static final Pattern LINE = Pattern.compile("(\\S+)/s for (\\S+)(?: ramp (\\S+))?");

    private static Event read(Form form, String rest) {
        Matcher parts = LINE.matcher(rest);
        if (!parts.matches()) {
            throw form.mismatch();
        }
        long rampNanos = parts.group(3) == null ? 0 : form.nanos(parts.group(3));
        return new Load(new LoadShape(form.number(parts.group(1)), Duration.ofNanos(rampNanos),
                Duration.ofNanos(form.nanos(parts.group(2)))));
    }

    /** Returns the load of a schedule, if it has one. */
    public static Optional<Load> in(List<Event> events) {
        return events.stream().map(At::plain).filter(Load.class::isInstance).map(Load.class::cast).findFirst();
    }

    @Override
    public String line() {
        String ramp = shape.ramp().isZero() ? "" : " ramp " + Form.seconds(shape.ramp().toNanos());
        return "load " + shape.rate() + "/s for " + Form.seconds(shape.length().toNanos()) + ramp;
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        String rate = shape.rateInWords();
        return shape.ramp().isZero()
                ? "a load of " + rate + " begins"
                : "a load begins, and rises to " + rate + " within " + Form.seconds(shape.ramp().toNanos());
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
    public boolean possible(World world) {
        return world.simulated() && world.load().flow().isEmpty();
    }

    @Override
    public String blockedReason(World world) {
        return world.simulated() ? "a schedule can have only one load" : "a load needs simulated time";
    }

    @Override
    public void applyTo(World world) {
        world.operator().beginLoad(shape);
    }
}
