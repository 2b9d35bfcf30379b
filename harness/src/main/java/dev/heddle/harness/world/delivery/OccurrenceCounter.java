package dev.heddle.harness.world.delivery;

import dev.heddle.harness.support.secret.Secrets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A counter that numbers the messages from one sender to one receiver, or an actor's timers or tasks.
 *
 * <p>Numbers are computed only on demand, because they depend on the message text, which is expensive to render.
 */
final class OccurrenceCounter {
    private @Nullable Pending last;
    private @Nullable Map<String, Integer> counts;

    /** Adds a new message, timer or task and returns the previous one. */
    @Nullable
    Pending follow(@Nullable Pending next) {
        Pending previous = last;
        last = next;
        return previous;
    }

    /** Assigns occurrence numbers up to and including {@code pending}. */
    void number(Pending pending) {
        Deque<Pending> unnumbered = new ArrayDeque<>();
        for (Pending p = pending; p != null && p.occurrence == 0; p = p.previous) {
            unnumbered.push(p);
        }
        if (counts == null) {
            counts = new HashMap<>();
        }
        for (Pending p : unnumbered) {
            p.occurrence = counts.merge(Secrets.mask(p.text()), 1, Integer::sum);
        }
    }

    /** Returns the number of occurrences of a masked text so far. */
    int count(String text) {
        if (last != null) {
            number(last);
        }
        return counts == null ? 0 : counts.getOrDefault(text, 0);
    }
}
