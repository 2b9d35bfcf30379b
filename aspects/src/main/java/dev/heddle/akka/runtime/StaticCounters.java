package dev.heddle.akka.runtime;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The static counters of Akka's modules whose values are part of messages or of the names of a node's actors. Every
 * execution starts with the same values, or a replay would differ from the recorded execution.
 */
public final class StaticCounters {
    /** The Scala objects that hold counters. */
    private static final List<String> OWNERS = List.of(
            "akka.actor.testkit.typed.scaladsl.ActorTestKit$",
            "akka.cluster.ddata.VersionVector$Timestamp$",
            "akka.event.ActorClassificationUnsubscriber$",
            "akka.event.EventStreamUnsubscriber$",
            "akka.http.impl.engine.client.PoolId$",
            "akka.persistence.Eventsourced$",
            "akka.persistence.testkit.internal.CurrentTime$",
            "akka.persistence.typed.internal.EventSourcedBehaviorImpl$WriterIdentity$",
            "akka.stream.impl.StreamSupervisor$",
            "akka.testkit.TestActorRef$",
            "akka.testkit.TestKit$");

    /** The counters that are on the class path, found before the first execution. */
    private static final List<Counter> COUNTERS = new ArrayList<>();

    static {
        for (String owner : OWNERS) {
            try {
                collect(Class.forName(owner).getField("MODULE$").get(null));
            } catch (ClassNotFoundException absent) {
                // The application does not use this module, or uses a version without this counter.
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot read the counters of " + owner, e);
            }
        }
    }

    private StaticCounters() {}

    /** Finds an object's counters by the types of its fields, because field names differ between Scala versions. */
    private static void collect(Object owner) throws IllegalAccessException {
        for (Field field : owner.getClass().getDeclaredFields()) {
            if (field.getType() == AtomicInteger.class || field.getType() == AtomicLong.class) {
                field.setAccessible(true);
                COUNTERS.add(new Counter((Number) field.get(owner)));
            } else if (field.getType().getSimpleName().startsWith("SeqActorName")) {
                field.setAccessible(true);
                collect(field.get(owner));
            }
        }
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
