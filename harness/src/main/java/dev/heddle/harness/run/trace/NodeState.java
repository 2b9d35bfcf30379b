package dev.heddle.harness.run.trace;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The state of a node between two steps.
 *
 * @param up true if the node is running
 * @param shown true if the node has a view now; false while it is down
 * @param fields the fields of the node's latest view, in order
 * @param disk the contents of the node's disk
 */
public record NodeState(boolean up, boolean shown, Map<String, String> fields, DiskUse disk) {
    /**
     * The number of records on a disk.
     *
     * @param synced the records that survive a crash
     */
    public record DiskUse(int written, int synced) {
        /** An empty disk. */
        public static final DiskUse NONE = new DiskUse(0, 0);
    }

    public NodeState {
        fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    /** Returns the current fields; empty while the node is down. */
    public Map<String, String> visibleFields() {
        return shown ? fields : Map.of();
    }
}
