package dev.heddle.jvm;

import dev.heddle.harness.world.Preemptions;
import java.util.HashMap;
import java.util.Map;

/** Preempts running code at its operations on memory. Learns which variables several actors or threads touch. */
final class SharedAccesses {
    /**
     * The number of simulations in this JVM in which a preemption can happen now. While it is 0, the application's
     * code runs at full speed. A simulation needs to see only its own changes, so the field is not volatile.
     */
    static int watching;

    private final Preemptions preemptions;
    private final Map<String, Variable> variables = new HashMap<>();
    private boolean concurrent;
    private boolean enabled;

    /** The last access to a field, or to any object of a class. */
    private static final class Variable {
        Object object;
        Object by;
        boolean shared;
    }

    SharedAccesses(Preemptions preemptions) {
        this.preemptions = preemptions;
    }

    void reset() {
        variables.clear();
        concurrent = false;
        update();
    }

    void becomeConcurrent() {
        concurrent = true;
        update();
    }

    /** Switches the checks on if a preemption can happen, and off otherwise. */
    void update() {
        if (enabled != (concurrent && preemptions.arePossible())) {
            enabled = !enabled;
            synchronized (SharedAccesses.class) {
                watching += enabled ? 1 : -1;
            }
        }
    }

    /**
     * Called before a thread reads or writes a field, or calls a method of an object that may be mutable.
     *
     * @param object null for a static field
     */
    void access(SimulatedThread thread, Object object, String name, String place) {
        if (isWatched(thread)) {
            Variable variable = variables.get(name);
            if (variable == null) {
                variable = new Variable();
                variable.shared = preemptions.sharedVariables().contains(name);
                variables.put(name, variable);
            }
            // A task has the name of the actor that submitted it, but runs independently of that actor.
            Object by = thread.process.jvm.port.handled() instanceof Pool.Submitted task ? task : thread.owner();
            if (!variable.shared && variable.by != null && variable.by != by && variable.object == object) {
                variable.shared = true;
                preemptions.sharedVariables().add(name);
            }
            variable.object = object;
            variable.by = by;
            operation(thread, variable.shared || isConcurrent(object), place);
        }
    }

    private static boolean isConcurrent(Object object) {
        return object != null && object.getClass().getName().startsWith("java.util.concurrent.");
    }

    /** Called before an operation at which a thread can be preempted. */
    void operation(SimulatedThread thread, boolean shared, String place) {
        if (isWatched(thread)
                && preemptions.reach(thread.owner(), place, shared, () -> Frames.canBePreempted(thread))) {
            thread.preempt(place);
        }
    }

    /**
     * Returns true if a thread may be preempted now. An initializer is not preempted, because it may run in one
     * execution and not in the next. Neither is the background process, which stops the actors of a node that is down:
     * no step would resume it.
     */
    private boolean isWatched(SimulatedThread thread) {
        return enabled && thread.owner() != null && thread.carrier.initialization == null && thread.process.isAlive()
                && thread.process.node() != null;
    }
}
