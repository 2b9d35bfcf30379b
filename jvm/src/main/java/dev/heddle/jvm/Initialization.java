package dev.heddle.jvm;

import dev.heddle.harness.random.Mix64;
import dev.heddle.jvm.rewriting.Variable;
import java.util.ArrayList;
import java.util.List;

/** The static fields of one class in one {@link StaticState}, and the progress of their initializer. */
final class Initialization {
    final StaticState state;
    /** The threads that wait until another thread has run the initializer. */
    final List<SimulatedThread> waiting = new ArrayList<>();
    /** The cell of each {@link Variable}. */
    final Object[] cells;
    /** The values that the initializer has left, or null until it has ended. */
    Object[] initial;
    /** The real thread that runs the initializer, or null. */
    Thread runner;
    Throwable failure;
    /** True if the initializer has read a clock, a property, random bits or other static state, or started a thread. */
    boolean dependsOnProcess;
    private final IdentityHashes.Sequence hashes = new IdentityHashes.Sequence();
    private final long nameHash;
    private long draws;

    Initialization(StaticState state, Class<?> type, Object[] cells) {
        this.state = state;
        this.cells = cells;
        nameHash = type.getName().hashCode();
    }

    /** Returns 64 random bits that do not depend on the moment at which the class is first used. */
    long draw() {
        dependsOnProcess = true;
        return Mix64.mix(state.seed() + nameHash, ++draws);
    }

    /** Returns an identity hash that is the same in every process, so that the class may still be a constant. */
    long nextHash(String className) {
        return hashes.next(className, 0) + nameHash;
    }
}
