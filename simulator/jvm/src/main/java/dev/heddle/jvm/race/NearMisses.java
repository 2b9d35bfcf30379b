package dev.heddle.jvm.race;

import dev.heddle.harness.search.interleaving.ChoicePointRecorder;
import dev.heddle.harness.world.Preemptions.Sharing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The variables that several actors, tasks or threads have touched, and the source locations at which their accesses
 * conflict. A variable represents either a field or all instances of a class.
 */
public final class NearMisses {
    private final Set<String> shared;
    private final Map<String, Recent> variables = new HashMap<>();

    /** The last access to an object. */
    private static final class Use {
        Object object;
        Object user;
        String location;
        boolean written;
    }

    /** The recently accessed objects for one variable, most recent first. */
    private static final class Recent {
        final List<Use> uses = new ArrayList<>();
        final Set<String> conflictingLocations = new HashSet<>();
        boolean shared;

        Use useOf(Object object) {
            int i = 0;
            while (i < uses.size() && uses.get(i).object != object) {
                i++;
            }
            if (i == uses.size()) {
                Use fresh = i < ChoicePointRecorder.RECENT ? new Use() : uses.remove(i - 1);
                fresh.object = object;
                fresh.user = null;
                uses.add(0, fresh);
            } else if (i > 0) {
                uses.add(0, uses.remove(i));
            }
            return uses.get(0);
        }
    }

    /** @param shared the names of variables known to be shared; this class adds to the set */
    public NearMisses(Set<String> shared) {
        this.shared = shared;
    }

    /** Records an access, and returns what is known about its variable and source location. */
    public Sharing record(String variable, Object object, Object user, boolean writes, String location) {
        Recent recent = variables.get(variable);
        if (recent == null) {
            recent = new Recent();
            recent.shared = shared.contains(variable);
            variables.put(variable, recent);
        }
        Use last = recent.useOf(object);
        if (last.user != user && last.user != null) {
            recent.shared = true;
            shared.add(variable);
            if (writes || last.written) {
                recent.conflictingLocations.add(location);
                recent.conflictingLocations.add(last.location);
            }
        }
        if (writes || last.user != user || !last.written) {
            last.user = user;
            last.location = location;
            last.written = writes;
        }
        if (!recent.shared) {
            return Sharing.NONE;
        }
        return recent.conflictingLocations.contains(location) ? Sharing.CONFLICTING : Sharing.SHARED;
    }

    /** Forgets all objects, so that they can be collected. */
    public void clear() {
        variables.clear();
    }
}
