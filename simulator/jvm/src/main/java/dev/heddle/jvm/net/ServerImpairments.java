package dev.heddle.jvm.net;

import dev.heddle.harness.world.delivery.Impairments;
import dev.heddle.harness.world.host.Impairment;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;

/** The impairments that the server at one end of a {@link Connection} applies itself, such as an error status. */
public final class ServerImpairments {
    final Deque<Impairments.Hit> hits = new ArrayDeque<>();
    Predicate<Impairment> supported = impairment -> false;

    /** Declares the impairments that the server can apply. */
    public void support(Predicate<Impairment> possible) {
        supported = possible;
    }

    /** Removes and returns the next impairment that the server has to apply, or null. */
    public Impairments.Hit take() {
        return hits.poll();
    }
}
