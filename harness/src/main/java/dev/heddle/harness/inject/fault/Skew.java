package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.NodeAction;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.FaultMarks;
import dev.heddle.harness.world.delivery.Harm;
import dev.heddle.harness.world.delivery.Node;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A fault that puts a node's wall clock ahead of or behind the true time. An offset of 0 corrects it.
 *
 * @param drifts true if both of the node's clocks run fast or slow until then, false if the wall clock jumps
 */
record Skew(String node, long aheadMillis, boolean drifts) implements NodeAction, FaultMarks.SelfMarking {
    private static final long NANOS_PER_MILLI = 1_000_000;
    /** The largest offset that keeps any two clocks within a second of each other. */
    private static final long MAX_SMALL_MILLIS = 500;
    private static final Pattern REST = Pattern.compile("([^ ]+) (\\+0|[+-][1-9][0-9]{0,8})ms");
    /** The probability that a skew event resets a clock to the true time. */
    private static final double CORRECTIONS = 0.25;
    /** The probability that a skew event makes the clocks drift. */
    private static final double DRIFTS = 0.375;

    private static final Move MOVE = new Move.WhileBusy("skew", 0.001, 0.05) {
        @Override
        public int count(World world) {
            return world.options().maxClockSkew().isZero() ? 0 : world.size();
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            int most = (int) world.options().maxClockSkew().toMillis();
            double way = rng.nextDouble();
            int drawn = way < CORRECTIONS ? 0 : rng.nextInt(2 * most + 1) - most;
            Skew one = new Skew(world.name(i), drawn, way >= 1 - DRIFTS);
            return one.possible(world) ? one : null;
        }
    };
    static final FaultKind KIND = new FaultKind("skew", List.of(
            new Verb("skew n1 +500ms", (form, rest) -> read(form, rest, false)),
            new Verb("drift n1 +500ms", (form, rest) -> read(form, rest, true))), List.of(MOVE))
            .harsh().upTo(skew -> skew).onlyIf(world -> MOVE.count(world) > 0);

    private static Event read(Form form, String rest, boolean drifts) {
        Matcher matcher = REST.matcher(rest);
        if (!matcher.matches()) {
            throw form.mismatch();
        }
        return new Skew(matcher.group(1), Long.parseLong(matcher.group(2)), drifts);
    }

    @Override
    public String line() {
        return (drifts ? "drift " : "skew ") + node + " " + (aheadMillis < 0 ? "" : "+") + aheadMillis + "ms";
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        String direction = aheadMillis > 0 ? "ahead" : "behind";
        String offset = aheadMillis == 0 ? "correct" : Math.abs(aheadMillis) + " ms " + direction;
        return "the clock on " + node + (drifts ? " drifts until it is " : " is now ") + offset;
    }

    @Override
    public boolean possible(Node own) {
        return !own.isService() && own.clock().finalOffsetNanos() != aheadMillis * NANOS_PER_MILLI;
    }

    @Override
    public void applyTo(World world, Node own) {
        FaultMarks marks = world.port().marks();
        if (Math.abs(aheadMillis) <= MAX_SMALL_MILLIS) {
            marks.addWhile(own, Harm.SMALL_SKEW, world.phases()::isBeforeRecovery);
        } else {
            marks.add(own, Harm.ERROR);
            marks.addWhile(own, Harm.DISRUPTION, world.phases()::isBeforeRecovery);
        }
        long offsetNanos = aheadMillis * NANOS_PER_MILLI;
        world.operator().setClock(own, drifts
                ? own.clock().driftingTo(offsetNanos, world.nowNanos())
                : own.clock().steppedTo(offsetNanos, world.nowNanos()));
    }
}
