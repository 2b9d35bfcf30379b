package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.Match;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.disk.DiskPoint;
import dev.heddle.harness.world.disk.DiskPoint.Operation;
import dev.heddle.harness.world.disk.NodeDisk;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Crash of a node in the middle of a handler, after one of its writes or syncs.
 *
 * @param losesPower see {@link Crash#losesPower}
 */
public record CrashPoint(Handover during, DiskPoint point, boolean losesPower) implements HandoverFault {
    private static final Pattern REST =
            Pattern.compile("([^ ]*) during (.*) after (write|sync) ([^ ]*)", Pattern.DOTALL);
    /** The upper bound for the randomly chosen operation count. */
    private static final int MAX_COUNT = 4;
    private static final int MAX_COUNT_OF_FILES = 100;

    static final Form FORM = new Form("crash n1 during deliver n2 -> n1 MESSAGE #1 after write 1");
    public static final Move KILL = new Move("crash-point", 0.0005, 0.025) {
        @Override
        public int count(World world) {
            return world.model().choices();
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            return draw(world, i, false, rng);
        }
    };

    public static final Move LOSE_POWER = new Move("power-loss-point", 0.0005, 0.025) {
        @Override
        public int count(World world) {
            for (int i = 0; i < world.size(); i++) {
                if (world.nodes().get(i).disk().hasFiles()) {
                    return world.model().choices();
                }
            }
            return 0;
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            return draw(world, i, true, rng);
        }
    };

    /** Creates a crash that kills the node's process. */
    public CrashPoint(Handover during, DiskPoint point) {
        this(during, point, false);
    }

    private static @Nullable Action draw(World world, int i, boolean losesPower, Rng rng) {
        Operation operation = rng.chance(0.5) ? Operation.WRITE : Operation.SYNC;
        int count = 1;
        while (count < MAX_COUNT && rng.chance(0.5)) {
            count++;
        }
        Pending pending = world.model().choice(i);
        if (pending == null) {
            return null;
        }
        Node node = pending.receiver().node();
        if (node != null && node.disk().hasFiles() && rng.chance(0.5)) {
            // One step can perform many file operations, for example to write a snapshot.
            count = (int) rng.nextLogUniform(1, MAX_COUNT_OF_FILES);
        }
        return attempt(world, pending, new DiskPoint(operation, count), losesPower);
    }

    /** Parses the part of the line after {@code crash }. */
    static Event read(String rest, boolean losesPower) {
        Matcher matcher = REST.matcher(rest);
        if (!matcher.matches()) {
            throw FORM.mismatch();
        }
        Handover handover = FaultDuringDelivery.read(FORM, matcher.group(1), matcher.group(2));
        Operation operation = matcher.group(3).equals(Operation.WRITE.id()) ? Operation.WRITE : Operation.SYNC;
        return new CrashPoint(handover, new DiskPoint(operation, FORM.number(matcher.group(4))), losesPower);
    }

    @Override
    public String line() {
        return "crash " + FaultDuringDelivery.nodeOf(during) + " during " + during.line() + " after "
                + point.operation().id() + " " + point.count() + (losesPower ? Crash.POWER_LOSS : "");
    }

    @Override
    public String wordsDuring(String delivery) {
        return nodes().get(0) + (losesPower ? " loses power" : " crashes") + " after " + point.operation().id() + " "
                + point.count() + " while " + delivery;
    }

    @Override
    public CrashPoint during(Handover other) {
        return new CrashPoint(other, point, losesPower);
    }

    @Override
    public List<Event> milderForms() {
        return losesPower
                ? List.of(during, new Crash(nodes().get(0), true), new CrashPoint(during, point))
                : HandoverFault.super.milderForms();
    }

    @Override
    public @Nullable Action find(World world, Match match) {
        Pending pending = pending(world, match);
        return pending == null ? null : attempt(world, pending, point, losesPower);
    }

    /** Returns the next step with a crash at a point that it may reach, or null if its node must not crash now. */
    public static @Nullable Action attempt(World world, Pending pending, DiskPoint point, boolean losesPower) {
        if (!mayCrash(world, pending, losesPower)) {
            return null;
        }
        return new FaultDuringDelivery(pending, (_, happened) -> prepare(world, pending, point, losesPower, happened),
                during -> new CrashPoint(during, point, losesPower));
    }

    /** Like {@link #attempt}, at the write with which {@link NodeDisk#renames} reaches a number. */
    public static @Nullable Action attemptAtRename(World world, Pending pending, long number, boolean losesPower) {
        if (!mayCrash(world, pending, losesPower)) {
            return null;
        }
        NodeDisk disk = pending.receiver().requireNode().disk();
        long before = disk.completed(Operation.WRITE);
        // The position of that write within the step is known only afterwards.
        AtomicInteger writes = new AtomicInteger(1);
        return new FaultDuringDelivery(pending, (_, happened) -> {
            disk.moveCrashToRename(number);
            prepare(world, pending, new DiskPoint(Operation.WRITE, Integer.MAX_VALUE), losesPower, crashed -> {
                writes.set((int) (disk.completed(Operation.WRITE) - before));
                happened.accept(crashed);
            });
        }, during -> new CrashPoint(during, new DiskPoint(Operation.WRITE, writes.get()), losesPower));
    }

    private static boolean mayCrash(World world, Pending pending, boolean losesPower) {
        Node node = pending.receiver().node();
        return node != null && world.faultModel().allowsCrash(node, losesPower)
                && (!losesPower || world.options().serverFaults().allowPowerLoss(node));
    }

    private static void prepare(
            World world, Pending pending, DiskPoint point, boolean losesPower, Consumer<Boolean> happened) {
        Node node = pending.receiver().requireNode();
        world.operator().crashAt(point, pending, crashed -> {
            if (crashed) {
                world.faultModel().recordCrash(node, losesPower);
            }
            if (crashed && losesPower) {
                node.losePower();
            }
            happened.accept(crashed);
        });
    }
}
