package dev.heddle.harness.delivery;

import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The armed timers. Their order is the same in every run, but has no meaning. */
public final class Timers {
    private Timer[] armed = new Timer[32];
    private int size;
    /** The armed timers in the order in which they are due. It is empty unless time is simulated. */
    private final NavigableSet<Timer> byDueTime = new TreeSet<>((a, b) -> a.dueNanos != b.dueNanos
            ? Long.compare(a.dueNanos, b.dueNanos) : Long.compare(a.serial, b.serial));

    public int size() {
        return size;
    }

    public Timer get(int i) {
        return armed[i];
    }

    public List<Timer> all() {
        return List.of(Arrays.copyOf(armed, size));
    }

    void add(Timer timer) {
        if (size == armed.length) {
            armed = Arrays.copyOf(armed, size * 2);
        }
        timer.index = size;
        armed[size++] = timer;
    }

    /** Records that an armed timer has got its due time, which must not change while it is armed. */
    void schedule(Timer timer) {
        byDueTime.add(timer);
    }

    /** Returns the {@linkplain #schedule scheduled} timers, the one that is due first at the beginning. */
    Iterable<Timer> byDueTime() {
        return byDueTime;
    }

    public void remove(Timer timer) {
        Timer last = armed[--size];
        armed[size] = null;
        if (last != timer) {
            armed[timer.index] = last;
            last.index = timer.index;
        }
        timer.index = -1;
        byDueTime.remove(timer);
    }

    void removeAll(Node node) {
        for (int i = size - 1; i >= 0; i--) {
            if (armed[i].owner().node() == node) {
                remove(armed[i]);
            }
        }
    }

    void clear() {
        while (size > 0) {
            remove(armed[size - 1]);
        }
    }

    void assertConsistent() {
        assert byDueTime.isEmpty() || byDueTime.size() == size : "a timer's due time changed while it was armed";
        for (int i = 0; i < size; i++) {
            assert armed[i].index == i : "a timer has lost its place";
            assert armed[i].owner().node().up() : "a timer has survived the crash of its node";
        }
    }

    /** Returns the timer that is due first (the one armed first if there are several), or null. */
    Timer earliest() {
        Timer earliest = null;
        for (int i = 0; i < size; i++) {
            Timer t = armed[i];
            if (earliest == null
                    || t.deadlineNanos() < earliest.deadlineNanos()
                    || t.deadlineNanos() == earliest.deadlineNanos() && t.serial < earliest.serial) {
                earliest = t;
            }
        }
        return earliest;
    }
}
