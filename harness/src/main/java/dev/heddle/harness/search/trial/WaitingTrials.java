package dev.heddle.harness.search.trial;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Some trials that have not begun, and the order in which they are to share executions. */
final class WaitingTrials<T> {
    private final Function<T, Sharing> sharingOf;
    private final List<Waiting<T>> all = new ArrayList<>();

    /** @param isRepetition true if the trial needs a fresh start, whatever its player says */
    private record Waiting<T>(T trial, boolean isRepetition) {}

    WaitingTrials(Function<T, Sharing> sharingOf) {
        this.sharingOf = sharingOf;
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    void addLast(T trial) {
        all.add(new Waiting<>(trial, false));
    }

    void addFirst(List<T> trials) {
        all.addAll(0, trials.stream().map(trial -> new Waiting<>(trial, false)).toList());
    }

    void addRepetition(T trial) {
        all.add(new Waiting<>(trial, true));
    }

    /** Removes and returns the trial that makes the best use of a fresh start. There must be one. */
    T takeFirst() {
        Waiting<T> first = find(this::mustBeFirst).or(() -> find(any -> true)).orElseThrow();
        all.remove(first);
        return first.trial;
    }

    private boolean mustBeFirst(Waiting<T> waiting) {
        return waiting.isRepetition || sharing(waiting).position() == Sharing.Position.FIRST;
    }

    /** Returns the next trial that meets a condition, and can follow others. */
    Optional<T> peekFollower(Predicate<T> wanted) {
        return find(waiting -> canFollow(waiting) && wanted.test(waiting.trial)).map(Waiting::trial);
    }

    private boolean canFollow(Waiting<T> waiting) {
        return !waiting.isRepetition && sharing(waiting).position() == Sharing.Position.ANYWHERE;
    }

    void removeFollower(T trial) {
        all.remove(new Waiting<>(trial, false));
    }

    boolean contains(T trial) {
        return all.stream().map(Waiting::trial).anyMatch(trial::equals);
    }

    /** Returns the first wanted trial of the lowest tier. Those that disturb nodes come last. */
    private Optional<Waiting<T>> find(Predicate<Waiting<T>> wanted) {
        int lowest = all.stream().mapToInt(waiting -> sharing(waiting).tier()).min().orElse(0);
        return all.stream().filter(waiting -> sharing(waiting).tier() == lowest).filter(wanted)
                .min(Comparator.comparing(waiting -> sharing(waiting).disturbsNodes()));
    }

    private Sharing sharing(Waiting<T> waiting) {
        return sharingOf.apply(waiting.trial);
    }
}
