package dev.heddle.jvm;

import dev.heddle.harness.delivery.Endpoint;

/** The first step of a thread of the application. Only its type tells it from the start of an actor. */
public final class ThreadStart extends NamedTask {
    ThreadStart(Endpoint thread) {
        super(thread, "start", false);
    }
}
