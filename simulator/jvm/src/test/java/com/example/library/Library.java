package com.example.library;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Map;

/** A class that is not part of the application. */
public final class Library {
    public static final String INCREMENT = "library:Library.java:17";
    public static final String PUT = "library:Library.java:21";
    private static final VarHandle CELLS = MethodHandles.arrayElementVarHandle(int[].class);

    private final int[] locked = {0};
    private volatile int count;

    public void increment() {
        count = count() + 1;
    }

    public static void put(Map<String, String> map) {
        map.put("key", "value");
    }

    public void incrementSafely() {
        boolean acquired = false;
        while (!acquired) {
            acquired = CELLS.compareAndSet(locked, 0, 0, 1);
        }
        increment();
        CELLS.setRelease(locked, 0, 0);
    }

    public int count() {
        return count;
    }
}
