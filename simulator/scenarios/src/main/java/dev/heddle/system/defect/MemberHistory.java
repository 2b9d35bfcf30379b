package dev.heddle.system.defect;

import dev.heddle.harness.world.delivery.Stall;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The life of one clustered actor system. A restarted node is another member, with another uid. */
public final class MemberHistory {
    private static final long NEVER = Long.MAX_VALUE;

    private final Identity identity;
    private final Timeouts timeouts;
    private final Probe probe;
    /** For the path of each singleton that has started here, a test of whether it still runs. */
    private final Map<String, BooleanSupplier> singletons = new HashMap<>();
    /** The simulated time at which each singleton has last started here. */
    private final Map<String, Long> singletonStartNanos = new HashMap<>();
    /** For the path of each sharded entity that has started here, a test of whether it still runs. */
    private final Map<String, BooleanSupplier> entities = new HashMap<>();
    private long leftNanos = NEVER;
    private long exitedNanos = NEVER;
    private List<Stall> stallsAtExit = List.of();

    /** @param cluster the name of the actor system */
    public record Identity(String node, String cluster, long uid) {}

    /**
     * The settings that give the two sides of a partition time to agree.
     *
     * @param removalMargin the time within which a downed member is expected to have stopped
     */
    public record Timeouts(Duration stableAfter, Duration removalMargin) {}

    /** The current state of a member whose process runs. */
    public interface Probe {
        MemberState state();

        List<Stall> stalls();
    }

    public MemberHistory(Identity identity, Timeouts timeouts, Probe probe) {
        this.identity = identity;
        this.timeouts = timeouts;
        this.probe = probe;
    }

    /** Records that the member has stopped taking part in its cluster, at a simulated time. */
    public void left(long nanos) {
        leftNanos = Math.min(leftNanos, nanos);
    }

    /** Records that the member's process has crashed or exited, at a simulated time. */
    public void exited(long nanos) {
        left(nanos);
        stallsAtExit = probe.stalls();
        exitedNanos = nanos;
    }

    public Identity identity() {
        return identity;
    }

    Timeouts timeouts() {
        return timeouts;
    }

    boolean isActive() {
        return leftNanos == NEVER;
    }

    /** Returns true until the member's process has ended. */
    boolean isRunning() {
        return exitedNanos == NEVER;
    }

    /** Returns true if both members are active, and each has the other in its list of members. */
    boolean sharesClusterWith(MemberHistory other) {
        return isActive() && other.isActive() && knows(other) && other.knows(this);
    }

    /** Returns true if the member was still active at a simulated time that is not in the future. */
    boolean wasActiveAt(long nanos) {
        return leftNanos >= nanos;
    }

    /** Returns true if the member's process still ran at a simulated time. Actors outlive the cluster extension. */
    boolean wasRunningAt(long nanos) {
        return exitedNanos >= nanos;
    }

    /** Returns true if the member has run a singleton or an entity, which must not run elsewhere at the same time. */
    boolean hasRunUniqueActor() {
        return !entities.isEmpty() || !singletons.isEmpty();
    }

    /** Returns the knowledge of a member that is active. */
    MemberState state() {
        return probe.state();
    }

    /** Returns true if this member, which must be active, has another in its list of members. */
    boolean knows(MemberHistory other) {
        return state().known().contains(other.identity.uid());
    }

    List<Stall> stalls() {
        return exitedNanos == NEVER ? probe.stalls() : stallsAtExit;
    }

    void startsSingleton(String path, long nanos, BooleanSupplier isRunning) {
        singletons.put(path, isRunning);
        singletonStartNanos.put(path, nanos);
    }

    /** Returns true if the member runs an instance of a singleton that it had already started by a simulated time. */
    boolean runsSingletonSince(String path, long nanos) {
        return runsSingleton(path) && singletonStartNanos.get(path) <= nanos;
    }

    /** Returns the paths of the singletons that run here, in no particular order. */
    Stream<String> runningSingletons() {
        return singletons.keySet().stream().filter(this::runsSingleton);
    }

    boolean runsSingleton(String path) {
        return runs(singletons, path);
    }

    void startsEntity(String path, BooleanSupplier isRunning) {
        entities.put(path, isRunning);
    }

    boolean runsEntity(String path) {
        return runs(entities, path);
    }

    private boolean runs(Map<String, BooleanSupplier> actors, String path) {
        return exitedNanos == NEVER && actors.containsKey(path) && actors.get(path).getAsBoolean();
    }
}
