package dev.heddle.akka.runtime;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The static counters of Akka's modules whose values are part of messages or of the names of a node's actors. Every
 * execution starts with their initial values, or a replay would differ from the recorded execution.
 */
public final class StaticCounters {
    /** The path of fields to each counter, by the Scala object that holds it. */
    private static final Map<String, String> PATHS = new TreeMap<>(Map.of(
            "akka.cluster.ddata.VersionVector$Timestamp$", "counter",
            "akka.persistence.Eventsourced$", "akka$persistence$Eventsourced$$instanceIdCounter",
            "akka.persistence.typed.internal.EventSourcedBehaviorImpl$WriterIdentity$", "instanceIdCounter",
            "akka.stream.impl.StreamSupervisor$", "actorName.counter"));

    /** The counters that are on the class path, found before the first execution. */
    private static final List<Counter> COUNTERS = new ArrayList<>();

    static {
        PATHS.forEach((type, path) -> {
            try {
                Number counter = (Number) read(Class.forName(type).getField("MODULE$").get(null), path);
                COUNTERS.add(new Counter(counter));
            } catch (ClassNotFoundException absent) {
                // The application does not use this module, or uses a version without this counter.
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot read " + path + " of " + type, e);
            }
        });
    }

    private StaticCounters() {}

    private static Object read(Object owner, String path) throws NoSuchFieldException, IllegalAccessException {
        Object value = owner;
        for (String name : path.split("\\.")) {
            Field field = value.getClass().getDeclaredField(name);
            field.setAccessible(true);
            value = field.get(value);
        }
        return value;
    }

    /** Gives all counters their initial values. */
    public static void reset() {
        COUNTERS.forEach(Counter::reset);
    }

    /** Returns an action that gives all counters the values that they have now. */
    public static Runnable snapshot() {
        List<Counter> now = COUNTERS.stream().map(counter -> new Counter(counter.value())).toList();
        return () -> now.forEach(Counter::reset);
    }

    private record Counter(Number value, long initial) {
        Counter(Number value) {
            this(value, value.longValue());
        }

        void reset() {
            if (value instanceof AtomicInteger number) {
                number.set((int) initial);
            } else {
                ((AtomicLong) value).set(initial);
            }
        }
    }
}
