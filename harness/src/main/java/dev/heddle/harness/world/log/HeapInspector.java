package dev.heddle.harness.world.log;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A reader of the objects in the system under test, for explanations. It calls none of their methods, so it does not
 * change an execution.
 *
 * <p>The objects belong to <i>parties</i>. A party is an actor, or a process with its threads and static fields, and it
 * has the name that it has in schedules.
 */
public interface HeapInspector {
    /** The inspector of a system whose objects cannot be read. */
    HeapInspector NONE = new HeapInspector() {
        @Override
        public void begin(Collection<String> watchedFields) {}

        @Override
        public List<String> actors() {
            return List.of();
        }

        @Override
        public List<Value> valuesOf(String party, Optional<Set<String>> route) {
            return List.of();
        }

        @Override
        public Activity take() {
            return new Activity(List.of(), List.of());
        }
    };

    /**
     * A value that a party holds.
     *
     * @param path the variable and the way from it to the value, such as {@code Pool.idle[].state}. It begins at the
     *     nearest variable, so that it stays the same if the objects above that are replaced.
     * @param key the form in which values are compared, which leaves out the names of nodes
     * @param text the form in which the value is shown
     */
    record Value(String path, String key, String text, Kind kind, Origin origin) {
        /** The key of a value that stands for the elements of a large collection that were not read. */
        public static final String MORE = "…";
    }

    /** The kinds of value. */
    enum Kind {
        /** A number, a string, a constant or null. */
        PLAIN,
        /** The class of an object, or the size of a collection. */
        SHAPE,
        RUNNING_ACTOR, STOPPED_ACTOR, EXCEPTION
    }

    /**
     * The place of a value. A field is identified by its class and name, as in {@code com.example.Pool.idle}.
     *
     * @param variable the field at which the value's path begins, or an empty string if there is none
     * @param route the fields that lead from the party to the value
     * @param isOfApplication true if the application declares a field on the path, and not only libraries
     */
    record Origin(String variable, List<String> route, boolean isOfApplication) {
        public static final Origin NONE = new Origin("", List.of(), false);
    }

    /**
     * An access to a watched field.
     *
     * @param party the actor or thread that runs
     * @param location the line and method with its callers, such as {@code Pool.java:41 (release) < Lease.close:9}
     */
    record FieldUse(String field, boolean writes, String party, String location) {}

    /**
     * The activity of one step.
     *
     * @param uses the last read and the last write of each watched field by each party, in their order
     * @param exceptions the last few exceptions with their origins, including those that were caught
     */
    record Activity(List<FieldUse> uses, List<String> exceptions) {}

    /** Begins to keep track of actors and of the given fields. Must be called before an execution's first step. */
    void begin(Collection<String> watchedFields);

    /** Returns the names of the actors that are running. */
    List<String> actors();

    /**
     * Returns the values that a party holds, nearest first, or none if the party is not running.
     *
     * @param route the only fields to follow, if present
     */
    List<Value> valuesOf(String party, Optional<Set<String>> route);

    /** Returns and clears the activity of the step that just ended. It is recorded only if a field is watched. */
    Activity take();
}
