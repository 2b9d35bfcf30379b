package dev.heddle.harness.world;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** The armed timers. Their order is the same in every run, but has no meaning. */
final class Timers {
    private Timer[] armed = new Timer[32];
    private int size;
    private final List<Timer> expired = new ArrayList<>();
    private final List<Timer> expiredToRead = Collections.unmodifiableList(expired);

    /** Returns the number of armed timers. */
    int size() {
        return size;
    }

    Timer get(int i) {
        return armed[i];
    }

    /** Returns all armed timers. */
    List<Timer> all() {
        return List.of(Arrays.copyOf(armed, size));
    }

    /** Returns the expired timers whose messages are still waiting, in the order of their expiry. */
    List<Timer> expired() {
        return expiredToRead;
    }

    /** Returns the timers of an endpoint that are armed or have expired. */
    List<Timer> of(String owner) {
        List<Timer> found = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            Timer timer = armed[i];
            if (timer.owner().name().equals(owner)) {
                found.add(timer);
            }
        }
        for (Timer timer : expired) {
            if (timer.owner().name().equals(owner)) {
                found.add(timer);
            }
        }
        return found;
    }

    void add(Timer timer) {
        if (size == armed.length) {
            armed = Arrays.copyOf(armed, size * 2);
        }
        timer.index = size;
        armed[size++] = timer;
    }

    /** Marks an armed timer as expired, so that it can no longer be cancelled. */
    void expire(Timer timer, long serial) {
        remove(timer);
        expired.add(timer);
        timer.owner().barrier = new Barrier(timer, serial, null);
    }

    void remove(Timer timer) {
        if (timer.isAwaited()) {
            timer.owner().barrier = timer.owner().barrier.outer();
        }
        if (timer.index < 0) {
            expired.remove(timer);
            return;
        }
        Timer last = armed[--size];
        armed[size] = null;
        if (last != timer) {
            armed[timer.index] = last;
            last.index = timer.index;
        }
        timer.index = -1;
    }

    void removeAll(Node node) {
        for (int i = expired.size() - 1; i >= 0; i--) {
            if (expired.get(i).owner().node() == node) {
                expired.remove(i).owner().barrier = null;
            }
        }
        for (int i = size - 1; i >= 0; i--) {
            if (armed[i].owner().node() == node) {
                armed[i].owner().barrier = null;
                remove(armed[i]);
            }
        }
    }

    void clear() {
        expired.clear();
        while (size > 0) {
            remove(armed[size - 1]);
        }
    }

    /** Returns the earlier of {@code event} and the next timer that may fire, or null if neither exists. */
    Pending before(Pending event) {
        Pending first = event;
        for (int i = 0; i < size; i++) {
            first = earlier(first, armed[i]);
        }
        for (int i = 0; i < expired.size(); i++) {
            first = earlier(first, expired.get(i));
        }
        return first;
    }

    /** Returns {@code timer} if it may fire and is due earlier, otherwise {@code first}. */
    private static Pending earlier(Pending first, Timer timer) {
        return SimulatedTime.earlier(first, timer) == timer && timer.mayFire() ? timer : first;
    }

    /**
     * Returns the timer that is due first (the one armed first if there are several), or null. Blocked timers do not
     * count.
     */
    Timer earliest() {
        Timer earliest = null;
        for (int i = 0; i < size; i++) {
            Timer t = armed[i];
            if (t.isHeld()) {
                continue;
            }
            if (earliest == null
                    || t.deadlineNanos() < earliest.deadlineNanos()
                    || t.deadlineNanos() == earliest.deadlineNanos() && t.serial < earliest.serial) {
                earliest = t;
            }
        }
        return earliest;
    }
}
