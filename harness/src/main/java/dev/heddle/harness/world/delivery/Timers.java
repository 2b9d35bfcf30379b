package dev.heddle.harness.world.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The armed timers. Their order is the same in every run, but otherwise arbitrary. */
public final class Timers {
    private final List<Timer> armed = new ArrayList<>();
    /** The armed timers in the order in which they are due. It is empty unless time is simulated. */
    private final NavigableSet<Timer> byDueTime = new TreeSet<>((a, b) -> a.dueNanos != b.dueNanos
            ? Long.compare(a.dueNanos, b.dueNanos) : Long.compare(a.serial, b.serial));

    public int size() {
        return armed.size();
    }

    public Timer get(int i) {
        return armed.get(i);
    }

    public List<Timer> all() {
        return List.copyOf(armed);
    }

    void add(Timer timer) {
        timer.index = armed.size();
        armed.add(timer);
    }

    /** Records that an armed timer has been assigned its due time. Only {@link #reschedule} may change it. */
    void schedule(Timer timer) {
        byDueTime.add(timer);
    }

    void reschedule(Timer timer, long dueNanos) {
        byDueTime.remove(timer);
        timer.dueNanos = dueNanos;
        byDueTime.add(timer);
    }

    /** Returns the {@linkplain #schedule scheduled} timers, earliest first. */
    Iterable<Timer> byDueTime() {
        return byDueTime;
    }

    public void remove(Timer timer) {
        Timer last = armed.remove(armed.size() - 1);
        if (last != timer) {
            armed.set(timer.index, last);
            last.index = timer.index;
        }
        timer.index = -1;
        byDueTime.remove(timer);
    }

    void removeAll(Node node) {
        for (int i = size() - 1; i >= 0; i--) {
            if (armed.get(i).owner().node() == node) {
                remove(armed.get(i));
            }
        }
    }

    void clear() {
        armed.forEach(timer -> timer.index = -1);
        armed.clear();
        byDueTime.clear();
    }

    void assertConsistent() {
        assert byDueTime.isEmpty() || byDueTime.size() == size() : "a timer's due time changed while it was armed";
        for (int i = 0; i < size(); i++) {
            assert armed.get(i).index == i : "a timer's index does not match its position in the list of armed timers";
            assert armed.get(i).owner().node().up() : "a timer is still armed although its node has crashed";
        }
    }

    /** Returns the timer that is due first (the one armed first if there are several), or null. */
    Timer earliest() {
        Timer earliest = null;
        for (Timer t : armed) {
            if (earliest == null
                    || t.deadlineNanos() < earliest.deadlineNanos()
                    || t.deadlineNanos() == earliest.deadlineNanos() && t.serial < earliest.serial) {
                earliest = t;
            }
        }
        return earliest;
    }
}
