package dev.heddle.system.property;

import dev.heddle.harness.invariant.NodeView;
import java.util.List;

/** The state of a process, as exposed by its plug-in. */
public interface ProcessView extends NodeView {

    /** The view of a process without a plug-in. */
    ProcessView EMPTY = field -> {};

    /** Returns the objects that hold the application's state, such as its actors. */
    default List<Object> objects() {
        return List.of();
    }

    /** Returns the names of the running tasks that should always have one instance across the whole system. */
    default List<String> singletons() {
        return List.of();
    }

    /** Returns true if the process counts a node as a member of its group. */
    default boolean isUp(String node) {
        return false;
    }
}
