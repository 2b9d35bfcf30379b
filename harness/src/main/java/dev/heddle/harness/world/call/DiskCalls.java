package dev.heddle.harness.world.call;

import dev.heddle.harness.world.delivery.History;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.disk.DiskPoint;
import dev.heddle.harness.world.disk.NodeDisk;
import java.util.Arrays;
import java.util.Optional;

/** The observer that reports a node's disk writes as calls. */
final class DiskCalls implements NodeDisk.Observer {
    /** The limit that keeps a loop of tiny writes from filling the log. */
    private static final int MAX_WRITES_PER_STEP = 200;

    private final Node node;
    private final History history;
    private final CallLog log;
    /** The numbers of operations in the current step, by their ordinals. */
    private final int[] counts = new int[DiskPoint.Operation.values().length];
    private long step;
    private int attempts;
    private Optional<DiskPoint> previous = Optional.empty();

    DiskCalls(Node node, History history, CallLog log) {
        this.node = node;
        this.history = history;
        this.log = log;
    }

    @Override
    public void attemptsWrite(String name, boolean fails) {
        forgetEarlierStep();
        attempts++;
        if (fails && log.isWanted() && node.host().isProcess() && !node.isServer()) {
            // Only a schedule needs a failed write. The sweep could not aim a second fault at it.
            log.keepUnheard(parties(Optional.empty(), false), purpose(name));
        }
    }

    @Override
    public void completed(DiskPoint.Operation operation, String name, boolean canFailPartway) {
        if (!log.wantsEffectsOf(node) || node.isServer() || !node.up()) {
            return;
        }
        forgetEarlierStep();
        DiskPoint point = new DiskPoint(operation, ++counts[operation.ordinal()]);
        boolean keep = node.host().isProcess() && point.count() <= MAX_WRITES_PER_STEP;
        log.report(parties(Optional.of(point), canFailPartway), purpose(name), keep);
        previous = Optional.of(point);
    }

    private Call.Parties parties(Optional<DiskPoint> point, boolean canFailPartway) {
        return new Call.Parties(node.name(), null, new Call.DiskWrite(point, previous, attempts, canFailPartway));
    }

    private static CallPurpose purpose(String name) {
        return new CallPurpose(name, CallPurpose.Consequence.VISIBLE);
    }

    private void forgetEarlierStep() {
        if (step != history.steps()) {
            step = history.steps();
            Arrays.fill(counts, 0);
            attempts = 0;
            previous = Optional.empty();
        }
    }
}
