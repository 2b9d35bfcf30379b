package dev.heddle.harness.search.interleaving;

import dev.heddle.harness.world.thread.ChoicePoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** The recorder that adds races to some {@link ChoicePoints}. Unlike those, it refers to objects. */
public final class ChoicePointRecorder {
    /** The number of accesses or objects that are remembered for each variable. */
    public static final int RECENT = 12;

    /** The latest accesses to each variable that are not yet part of a race. */
    private final Map<String, List<RecentAccess>> recent = new HashMap<>();

    private record RecentAccess(ChoicePoint point, ChoicePoints points, int visit) {}

    /**
     * Records an operation. Unless it runs alone, it must have been {@linkplain ChoicePoints#addOperation added} first.
     *
     * @param alone true if no other thread could run instead, so that the operation can only end a race
     */
    public void record(ChoicePoint point, boolean alone, ChoicePoints points) {
        List<RecentAccess> accesses = recent.computeIfAbsent(point.site().variable(), variable -> new ArrayList<>());
        for (Iterator<RecentAccess> i = accesses.iterator(); i.hasNext();) {
            RecentAccess earlier = i.next();
            if (earlier.points != points || point.repeats(earlier.point)) {
                i.remove();
            } else if (point.racesWith(earlier.point) && !point.thread().equals(earlier.point.thread())) {
                points.addRace(earlier.point, earlier.visit);
                i.remove();
            }
        }
        if (!alone) {
            if (accesses.size() == RECENT) {
                accesses.remove(0);
            }
            accesses.add(new RecentAccess(point, points, points.visits(point)));
        }
    }

    /** Forgets all objects, so that they can be collected. */
    public void forgetObjects() {
        recent.clear();
    }
}
