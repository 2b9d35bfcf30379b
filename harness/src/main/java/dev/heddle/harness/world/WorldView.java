package dev.heddle.harness.world;

import dev.heddle.harness.invariant.ChangedMessage;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.invariant.Deadlock;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.Leftover;
import dev.heddle.harness.invariant.LoggedError;
import dev.heddle.harness.invariant.LostMessage;
import dev.heddle.harness.invariant.MonitoredSystem;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.RaftReport;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.delivery.Harm;
import dev.heddle.harness.world.delivery.Node;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The read-only view of a {@link World} that invariants check. Each monitor has its own view, which records whether the
 * monitor received any data to check.
 */
public final class WorldView implements MonitoredSystem.MonitorView {
    private final World world;
    private boolean looked;
    private boolean shown;

    public WorldView(World world) {
        this.world = world;
    }

    @Override
    public boolean blank() {
        return looked && !shown;
    }

    private <T> T record(T value, boolean present) {
        record(present);
        return value;
    }

    private void record(boolean present) {
        looked = true;
        shown |= present;
    }

    @Override
    public int size() {
        return world.size();
    }

    @Override
    public String name(int node) {
        return world.name(node);
    }

    @Override
    public long nowNanos() {
        return world.nowNanos();
    }

    @Override
    public boolean simulated() {
        return world.simulated();
    }

    @Override
    public boolean isInRecoveryPhase() {
        return world.phases().isRecovering();
    }

    @Override
    public boolean isReady(int node) {
        return world.isReady(world.nodes().get(node));
    }

    @Override
    public int incarnation(int node) {
        return world.nodes().get(node).incarnation();
    }

    @Override
    public boolean isOfApplication(int node) {
        Node read = world.nodes().get(node);
        return !read.isServer() && !read.reserved();
    }

    @Override
    public boolean isHealthy(int node) {
        Node read = world.nodes().get(node);
        boolean isSilent = world.marks.latest(read, Harm.SILENCE).nanos() == world.nowNanos();
        boolean hasBadDisk = read.disk().isFaulty() || read.disk().syncDelay().isActive(world.nowNanos());
        if (!world.isReady(read) || read.isPaused(world.nowNanos()) || hasBadDisk || isSilent) {
            return false;
        }
        return world.marks.aftereffects().stream().noneMatch(BooleanSupplier::getAsBoolean);
    }

    @Override
    public boolean hasContacts(int node) {
        return world.contacts.reachOf(world.nodes().get(node)).size() > 1;
    }

    @Override
    public List<RaftReport> raftReports() {
        return world.raftReports;
    }

    @Override
    public List<LoggedError> loggedErrors() {
        return world.loggedExceptions().latestErrors();
    }

    @Override
    public boolean faultFree() {
        return world.faultFree();
    }

    @Override
    public boolean excusesMissingReply(int operation) {
        return world.excuses.coverMissingReply(operation, world.phases(), world.port().calls());
    }

    @Override
    public List<ClientEvent> clients() {
        return record(world.clients(), !world.clients().isEmpty());
    }

    @Override
    public @Nullable NodeView view(int node) {
        NodeView view = world.view(node);
        record(view != null);
        return view;
    }

    @Override
    public String text(Object value) {
        return world.system.text(value);
    }

    @Override
    public boolean startedBeforeCommands() {
        return world.operator().startedFirst == size();
    }

    @Override
    public long revision(int node) {
        Node read = world.nodes().get(node);
        return read.up() ? world.system.revision(read) : -1;
    }

    @Override
    public boolean ranApplication() {
        return world.context.ranApplication();
    }

    @Override
    public boolean hasPersisted() {
        return world.history().hasPersisted();
    }

    @Override
    public long lastFaultNanos() {
        return world.failures.lastFaultNanos();
    }

    /** Returns the step's failure, if any. Calling this method marks the monitor's check as non-vacuous. */
    @Override
    public @Nullable Failure failure() {
        record(true);
        return world.failures.failure();
    }

    @Override
    public List<LostMessage> lostMessages() {
        return record(world.failures.lostMessages(), true);
    }

    @Override
    public @Nullable ChangedMessage changedMessage() {
        record(true);
        return world.failures.changed();
    }

    @Override
    public boolean isInHandler(int node, Object state) {
        return world.system.isInHandler(world.nodes().get(node), state);
    }

    @Override
    public @Nullable Deadlock deadlock() {
        record(true);
        return world.failures.deadlock();
    }

    @Override
    public boolean connected(int from, int to) {
        return !world.network().isCut(world.nodes().get(from), world.nodes().get(to));
    }

    @Override
    public long stalledNanosSince(long nanos) {
        return world.nodes().stream().flatMap(node -> node.stalls().stream())
                .mapToLong(stall -> stall.nanosBetween(nanos, world.nowNanos())).max().orElse(0);
    }

    @Override
    public @Nullable DataRace race() {
        record(true);
        return world.failures.race();
    }

    @Override
    public List<Leftover> leftovers() {
        return world.census().leftovers();
    }

    @Override
    public List<Object> otherActors(int node) {
        Node read = world.nodes().get(node);
        return read.up() ? world.system.otherActors(read) : List.of();
    }

    @Override
    public void remark(Remark remark) {
        world.port().remark(remark);
    }

    @Override
    public void question(Violation violation) {
        world.port().question(violation);
    }
}
