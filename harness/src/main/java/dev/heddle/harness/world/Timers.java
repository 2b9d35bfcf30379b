package dev.heddle.harness.world;

import java.util.Arrays;
import java.util.List;

/** The armed timers. Their order is the same in every run, but has no meaning. */
final class Timers {
    private Timer[] armed = new Timer[32];
    private int size;

    int size() {
        return size;
    }

    Timer get(int i) {
        return armed[i];
    }

    List<Timer> all() {
        return List.of(Arrays.copyOf(armed, size));
    }

    void add(Timer timer) {
        if (size == armed.length) {
            armed = Arrays.copyOf(armed, size * 2);
        }
        timer.index = size;
        armed[size++] = timer;
    }

    void remove(Timer timer) {
        Timer last = armed[--size];
        armed[size] = null;
        if (last != timer) {
            armed[timer.index] = last;
            last.index = timer.index;
        }
        timer.index = -1;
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
