package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.host.Impairment;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A latency spike in simulated time: the next message from one node to another takes longer.
 *
 * @param micros the additional latency, in microseconds
 */
public record Delay(String from, String to, long micros) implements ExternalAction {
    private static final int NANOS = 1000;
    private static final double SHORTEST_MICROS = 1_000;
    private static final double LONGEST_MICROS = 60_000_000;
    /** The longest delay within a node, where a message waits only for a processor. */
    private static final double LONGEST_WITHIN_MICROS = 100_000;
    private static final Move MOVE = new Move.WhileBusy("delay", 0.005, 0.5) {
        @Override
        public boolean needsSimulatedTime() {
            return true;
        }

        @Override
        public int count(World world) {
            return world.size() * world.size();
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            String from = world.name(i / world.size());
            String to = world.name(i % world.size());
            double longest = from.equals(to) ? LONGEST_WITHIN_MICROS : LONGEST_MICROS;
            return new Delay(from, to, roundMicros(rng.nextLogUniform(SHORTEST_MICROS, longest)));
        }
    };
    public static final FaultKind KIND =
            new FaultKind("delay", new Verb("delay n1 -> n2 4.2s", Delay::read), MOVE).with(Impairment.TRICKLE)
                    .inFamily(FaultKind.ISOLATION).upTo(skew -> Duration.of((long) LONGEST_MICROS, ChronoUnit.MICROS));

    private static Event read(Form form, String rest) {
        int space = rest.lastIndexOf(' ');
        return form.pair(space < 0 ? "" : rest.substring(0, space),
                (from, to) -> new Delay(from, to, form.nanos(rest.substring(space + 1)) / NANOS));
    }

    /** Rounds a duration down to two significant digits. */
    private static long roundMicros(double micros) {
        long unit = 1;
        while (micros / unit >= 100) {
            unit *= 10;
        }
        long digits = (long) (micros / unit);
        return digits * unit;
    }

    @Override
    public String line() {
        return "delay " + from + " -> " + to + " " + Form.seconds(micros * NANOS);
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return "the next message from " + from + " to " + to + " takes " + Form.seconds(micros * NANOS) + " longer";
    }

    @Override
    public List<String> nodes() {
        return from.equals(to) ? List.of(from) : List.of(from, to);
    }

    @Override
    public List<Event> milderForms() {
        return Form.rounder(micros).stream().<Event>map(shorter -> new Delay(from, to, shorter)).toList();
    }

    @Override
    public boolean possible(World world) {
        return world.simulated() && world.node(from) != null && world.node(to) != null;
    }

    @Override
    public void applyTo(World world) {
        world.operator().delay(world.requireNode(from), world.requireNode(to), micros * NANOS);
        world.port().calls().faults().hitsNextSent(step -> step instanceof Message message
                && message.from().node() == world.node(from) && message.to().node() == world.node(to));
    }
}
