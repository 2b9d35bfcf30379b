package dev.heddle.harness.world.thread;

/** The operations at which an execution may switch threads. Fewer of them make each interleaving more likely. */
public enum Granularity {
    /** The application's locks, atomics, volatile fields and sends. They suffice if there is no data race. */
    SYNCHRONIZATION,
    /** All {@link #SYNCHRONIZATION} operations, plus the application's plain accesses to shared memory. */
    MEMORY,
    /** The synchronization in the application and in the code that it calls. */
    LIBRARIES,
    /** The operations of all other granularities. */
    ALL;

    public boolean includes(Site site) {
        return this == ALL || site.granularity() == SYNCHRONIZATION || site.granularity() == this;
    }
}
