package dev.heddle.runner.obligation;

import java.util.Locale;

/** The types of obligation, in the order in which results list them. See docs/reference/passes.md. */
public enum ObligationType {
    COMPLETED,
    READY,
    STARTED,
    SESSIONS,
    SERVED,
    /** Without faults, most commands got a reply. Its subject is a kind of command. */
    REPLIES,
    CONNECTED,
    EXERCISED,
    /** Few executions were cut short. Its subject is the reason. */
    FINISHED,
    DECIDED,
    REPEATABLE,
    /** The outcome shows an effect of a listed write. Its subject is the request. */
    VISIBLE,
    COMPARED,
    FAULT_ACTED,
    SWEPT,
    /** The system keeps up with the scenario's load, without faults. */
    SUSTAINED,
    /** A fault was tried under the load. Its subject describes the fault. */
    UNDER_LOAD,
    /** A regression schedule was followed. Its subject is the file's name. */
    REPLAYED,
    /** An existing test with concurrency was searched to the end. Its subject is {@code CLASS#METHOD}. */
    INTERLEAVED;

    /** Returns the name in waivers and results, such as {@code fault-acted}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the name of one obligation, such as {@code started:n1}. */
    public String nameFor(String subject) {
        return subject.isEmpty() ? id() : id() + ":" + subject;
    }

    /** Returns true if the evidence comes from planned trials, so that enough time is sure to bring it. */
    public boolean needsTrials() {
        return this == COMPARED || this == SWEPT || this == SUSTAINED || this == UNDER_LOAD;
    }

    /** Returns true if all later types depend on this one, so that listing them would only repeat the cause. */
    boolean isPrecondition() {
        return this == COMPLETED || this == READY || this == STARTED;
    }
}
