package dev.heddle.jvm.statics;

import dev.heddle.harness.support.random.Mix64;
import dev.heddle.jvm.rewriting.Variable;
import dev.heddle.jvm.thread.ClassInitializer;
import dev.heddle.jvm.thread.SimulatedThread;
import java.util.ArrayList;
import java.util.List;

/** The static fields of one class in one {@link StaticState}, and the progress of their initializer. */
final class Initialization implements ClassInitializer {
    final StaticState state;
    /** The threads waiting for another thread to run the initializer. */
    final List<SimulatedThread> waiting = new ArrayList<>();
    /** The cell of each {@link Variable}. */
    final Object[] cells;
    /** The values that the initializer produced, or null until it finishes. */
    Object[] initial;
    /** The real thread that runs the initializer, or null. */
    Thread runner;
    Throwable failure;
    /**
     * True if the initializer has read a clock, a system property, random bits or other static state, or started a
     * thread.
     */
    boolean dependsOnProcess;
    private final IdentityHashes.Sequence hashes = new IdentityHashes.Sequence();
    private final long nameHash;
    private long draws;

    Initialization(StaticState state, Class<?> type, Object[] cells) {
        this.state = state;
        this.cells = cells;
        nameHash = type.getName().hashCode();
    }

    @Override
    public void markAsDependentOnProcess() {
        dependsOnProcess = true;
    }

    @Override
    public long draw() {
        dependsOnProcess = true;
        return Mix64.mix(state.seed() + nameHash, ++draws);
    }

    @Override
    public long nextHash(String className) {
        return hashes.next(className, 0) + nameHash;
    }
}
