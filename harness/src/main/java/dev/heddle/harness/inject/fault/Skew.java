package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.NodeAction;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A fault that sets a node's clocks ahead of or behind the true time. An offset of 0 corrects them. */
record Skew(String node, long aheadMillis) implements NodeAction {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final Pattern REST = Pattern.compile("([^ ]+) (\\+0|[+-][1-9][0-9]{0,8})ms");
    /** The probability that a skew event resets a clock to the true time. */
    private static final double CORRECTIONS = 0.25;

    private static final Move MOVE = new Move.WhileBusy("skew", 0.001, 0.05) {
        @Override
        public int count(World world) {
            return world.options().maxClockSkew().isZero() ? 0 : world.size();
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            int most = (int) world.options().maxClockSkew().toMillis();
            int drawn = rng.chance(CORRECTIONS) ? 0 : rng.nextInt(2 * most + 1) - most;
            Skew one = new Skew(world.name(i), drawn);
            return one.possible(world) ? one : null;
        }
    };
    static final FaultKind KIND =
            new FaultKind("skew", new Verb("skew n1 +500ms", Skew::read), MOVE).harsh().upTo(skew -> skew);

    private static Event read(Form form, String rest) {
        Matcher matcher = REST.matcher(rest);
        if (!matcher.matches()) {
            throw form.mismatch();
        }
        return new Skew(matcher.group(1), Long.parseLong(matcher.group(2)));
    }

    @Override
    public String line() {
        return "skew " + node + " " + (aheadMillis < 0 ? "" : "+") + aheadMillis + "ms";
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return "the clock on " + node + " is now " + (aheadMillis == 0
                ? "correct" : Math.abs(aheadMillis) + " ms " + (aheadMillis > 0 ? "ahead" : "behind"));
    }

    @Override
    public boolean possible(Node own) {
        return !own.isService() && own.skewNanos() != aheadMillis * NANOS_PER_MILLI;
    }

    @Override
    public void applyTo(World world, Node own) {
        own.skewNanos(aheadMillis * NANOS_PER_MILLI);
    }
}
