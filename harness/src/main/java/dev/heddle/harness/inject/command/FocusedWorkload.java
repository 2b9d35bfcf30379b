package dev.heddle.harness.inject.command;

import dev.heddle.harness.support.random.Rng;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A workload in which every second command has one of the given kinds, in turn. The other commands are drawn as usual,
 * because a request may need their effects to succeed.
 */
public record FocusedWorkload(Workload workload, List<String> kinds) implements Workload {
    /** Returns a focused workload, or the given one if there are no kinds. */
    public static Workload of(Workload workload, List<String> kinds) {
        return kinds.isEmpty() ? workload : new FocusedWorkload(workload, List.copyOf(kinds));
    }

    @Override
    public @Nullable Draw next(int count, Rng rng) {
        if (count % 2 == 1) {
            return workload.next(count, rng);
        }
        return catalog().draw(kinds.get(count / 2 % kinds.size()), () -> workload.next(count, rng));
    }

    @Override
    public boolean addresses(String node) {
        return workload.addresses(node);
    }

    @Override
    public boolean serves(String reply) {
        return workload.serves(reply);
    }

    @Override
    public RequestCatalog catalog() {
        return workload.catalog();
    }
}
