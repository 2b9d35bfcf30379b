package dev.heddle.jvm.statics;

import dev.heddle.jvm.thread.AbstractProcess;

/** A process that has static state. Every {@link AbstractProcess} that runs rewritten code must implement it. */
public interface StaticStateOwner {
    StaticState statics();

    /** Returns the state in which all processes share the fields of an embedded database, or null if they do not. */
    StaticState databaseStatics();
}
