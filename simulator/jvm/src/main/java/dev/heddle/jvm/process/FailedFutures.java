package dev.heddle.jvm.process;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.jvm.thread.SimulatedThread;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The exceptions in the futures of one process. They are lost unless the application reads them.
 *
 * <p>One read can stand for many tasks, as after {@code allOf}. So the exceptions that the same lines throw
 * form a {@link Group}, and whatever happens to one of them holds for all.
 */
public final class FailedFutures {
    private final Map<Source, Group> groups = new LinkedHashMap<>();
    private @Nullable Listener listener;

    /** The states of a group. It only moves on to later ones. */
    public enum State {
        LOST,
        /** An assertion may be expected, because a handler has received it, or because its task was stopped. */
        DOUBTFUL,
        HANDLED
    }

    /** An observer of a process that runs existing tests. */
    public interface Listener {
        /** Returns the number of results before the test that a running thread works for. */
        int positionOf(SimulatedThread thread);

        /** Receives a new group, whose state may still change. */
        void added(SimulatedThread thread, Group group);
    }

    private record Source(int position, String type, List<String> frames) {}

    /** The exceptions of one class that the same lines have thrown, in the same test. */
    public static final class Group {
        private final Throwable first;
        private final boolean isAssertion;
        /** The exceptions so far. Once they are handled, only the latest is kept. */
        private final List<Throwable> members = new ArrayList<>();
        private volatile State state = State.LOST;

        private Group(Throwable first) {
            this.first = first;
            isAssertion = assertionIn(first).isPresent();
        }

        public Throwable first() {
            return first;
        }

        public State state() {
            return state;
        }

        private void advanceTo(State next) {
            if (next.compareTo(state) > 0) {
                // Correct programs often drop the exception of a task that they have logged or stopped.
                state = isAssertion ? next : State.HANDLED;
            }
        }
    }

    FailedFutures() {}

    /** Returns the failed assertion among an exception and its causes. */
    public static Optional<Throwable> assertionIn(Throwable thrown) {
        return CauseChain.distinct(thrown).stream().filter(FailedFutures::isAssertion).findFirst();
    }

    private static boolean isAssertion(Throwable thrown) {
        return thrown instanceof AssertionError || SpecialCase.ASSERTION.appliesTo(thrown.getClass().getName());
    }

    public void listen(Listener observer) {
        listener = observer;
    }

    public boolean hasListener() {
        return listener != null;
    }

    /**
     * Records an exception that a future has received.
     *
     * @param frames the lines of the application that have thrown it; if there are none, it is a library's concern
     */
    public void add(SimulatedThread thread, Throwable thrown, List<String> frames, State state) {
        if (frames.isEmpty()) {
            return;
        }
        int position = listener == null ? 0 : listener.positionOf(thread);
        Source source = new Source(position, thrown.getClass().getName(), frames);
        boolean isNew = !groups.containsKey(source);
        Group group = groups.computeIfAbsent(source, any -> new Group(thrown));
        group.advanceTo(state);
        if (group.state == State.HANDLED) {
            group.members.clear();
        }
        group.members.add(thrown);
        if (isNew && listener != null && group.state != State.HANDLED) {
            listener.added(thread, group);
        }
    }

    /** Returns true if no future has received an exception that matters. */
    public boolean isEmpty() {
        return groups.isEmpty();
    }

    /** Returns true if a future has received an exception, or one of its causes. */
    public boolean contains(Throwable thrown) {
        return groupsOf(thrown).findAny().isPresent();
    }

    /** Moves on the groups of an exception and of its causes. */
    public void advance(Throwable thrown, State state) {
        groupsOf(thrown).forEach(group -> group.advanceTo(state));
    }

    /** Records that the exception of a subtask is dropped, because an earlier one has ended the whole computation. */
    public void supersede(Throwable dropped, Throwable earlier) {
        List<Group> remaining = groupsOf(earlier).toList();
        groupsOf(dropped).filter(group -> !remaining.contains(group)).forEach(group -> group.advanceTo(State.HANDLED));
    }

    private Stream<Group> groupsOf(Throwable thrown) {
        List<Throwable> chain = CauseChain.distinct(thrown);
        return groups.values().stream().filter(group -> group.members.stream()
                .anyMatch(member -> member == thrown || chain.stream().anyMatch(cause -> cause == member)));
    }

    /** Returns the first exception that is in the given state. */
    public Optional<Throwable> first(State state) {
        return groups.values().stream().filter(group -> group.state == state).map(Group::first).findFirst();
    }
}
