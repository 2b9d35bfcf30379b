package dev.heddle.api.internal;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Remark;
import java.util.HashMap;
import java.util.Map;

/**
 * The classes whose actors a property has looked for in one execution. If there were no such actors, the property may
 * have held trivially, and the search says so.
 */
final class Subjects {

    private final String property;
    private final Map<String, Boolean> seen = new HashMap<>();

    Subjects(String property) {
        this.property = property;
    }

    void sought(Class<?> type, boolean found, Cluster cluster) {
        Boolean before = seen.get(type.getName());
        if (before == null || found && !before) {
            seen.put(type.getName(), found);
            cluster.remark(new Remark(found ? Remark.Topic.SEEN : Remark.Topic.SOUGHT,
                    property + " never saw an actor of the class "
                            + type.getName().replaceAll(".*\\.", "").replace('$', '.')));
        }
    }
}
