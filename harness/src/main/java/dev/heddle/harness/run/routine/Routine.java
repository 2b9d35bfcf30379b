package dev.heddle.harness.run.routine;

import dev.heddle.harness.schedule.event.Action;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A part of an execution that chooses its own steps until it is done. Routines compose like statements. */
@FunctionalInterface
public interface Routine {
    Routine NOTHING = () -> null;

    /** Returns the next action, or null if the routine is done. It is not called again after that. */
    @Nullable
    Action next();

    /** Returns a routine that runs others in order. */
    static Routine of(Routine... parts) {
        Iterator<Routine> left = List.of(parts).iterator();
        return whileAny(() -> left.hasNext() ? Optional.of(left.next()) : Optional.empty());
    }

    /** Returns a routine that runs one routine for each item. Each is created just before it begins. */
    static <T> Routine forEach(List<T> items, Function<T, Routine> body) {
        Iterator<T> left = items.iterator();
        return whileAny(() -> left.hasNext() ? Optional.of(body.apply(left.next())) : Optional.empty());
    }

    /** Returns a routine that is created just before it begins, so that it can depend on earlier ones. */
    static Routine later(Supplier<Routine> routine) {
        return forEach(List.of(routine), Supplier::get);
    }

    /** Returns a routine that runs code between two steps. */
    static Routine run(Runnable code) {
        return () -> {
            code.run();
            return null;
        };
    }

    /** Returns a routine that takes one action. */
    static Routine once(Supplier<@Nullable Action> action) {
        Deque<Supplier<@Nullable Action>> left = new ArrayDeque<>(List.of(action));
        return () -> left.isEmpty() ? null : left.remove().get();
    }

    /** Returns a routine that runs those of a source, until the source is empty. */
    static Routine whileAny(Supplier<Optional<Routine>> source) {
        return new Routine() {
            private Routine current = NOTHING;

            @Override
            public @Nullable Action next() {
                Action action = current.next();
                while (action == null) {
                    Optional<Routine> following = source.get();
                    if (following.isEmpty()) {
                        return null;
                    }
                    current = following.get();
                    action = current.next();
                }
                return action;
            }
        };
    }
}
