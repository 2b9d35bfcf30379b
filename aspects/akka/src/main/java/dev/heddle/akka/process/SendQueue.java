package dev.heddle.akka.process;

import dev.heddle.system.cluster.SystemAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The messages of one actor system that have not been serialized yet.
 *
 * <p>A serializer is application code, so it may wait or be preempted. As in Artery, it then holds up the later
 * messages of its stream, and no others.
 */
final class SendQueue {
    private final Consumer<Runnable> later;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private final Map<SystemAddress, OutboundStream> ordinary = new HashMap<>();
    private final Map<SystemAddress, OutboundStream> control = new HashMap<>();

    /** The messages to one address that leave in order. */
    static final class OutboundStream {
        private int waiting;
        private boolean transmitting;

        /** Returns the number of messages whose serialization has not begun. */
        int waiting() {
            return waiting;
        }
    }

    private record Entry(OutboundStream stream, Runnable transmit) {}

    /** @param later runs code when the running handler returns or waits */
    SendQueue(Consumer<Runnable> later) {
        this.later = later;
    }

    OutboundStream streamOf(SystemAddress to, Route route) {
        return (route.isControl() ? control : ordinary).computeIfAbsent(to, address -> new OutboundStream());
    }

    /** Transmits a message when the running handler returns or waits. */
    void add(OutboundStream stream, Runnable transmit) {
        entries.add(new Entry(stream, transmit));
        stream.waiting++;
        // Each stream has its own task, because a serializer may suspend the task of another stream.
        if (stream.waiting == 1) {
            later.accept(this::flush);
        }
    }

    /** Returns true if no earlier message would be overtaken by a message that is transmitted now. */
    boolean isClear(OutboundStream stream) {
        return entries.isEmpty() && !stream.transmitting;
    }

    /** Transmits a message immediately, unless its stream has earlier messages. */
    void transmitOrAdd(OutboundStream stream, Runnable transmit) {
        if (stream.transmitting || stream.waiting > 0) {
            add(stream, transmit);
            return;
        }
        run(stream, transmit);
        if (stream.waiting > 0) {
            later.accept(this::flush);
        }
    }

    /** Transmits all messages, except those behind a suspended serializer, whose own thread transmits them. */
    void flush() {
        for (Entry next = takeNext(); next != null; next = takeNext()) {
            run(next.stream, next.transmit);
        }
    }

    /** Removes the oldest message whose stream is free. Returns null if there is none. */
    private Entry takeNext() {
        for (Iterator<Entry> remaining = entries.iterator(); remaining.hasNext();) {
            Entry entry = remaining.next();
            if (!entry.stream.transmitting) {
                remaining.remove();
                entry.stream.waiting--;
                return entry;
            }
        }
        return null;
    }

    private void run(OutboundStream stream, Runnable transmit) {
        stream.transmitting = true;
        try {
            transmit.run();
        } catch (Error fatal) {
            // The error ends this task, so another one has to transmit the rest.
            later.accept(this::flush);
            throw fatal;
        } finally {
            stream.transmitting = false;
        }
    }
}
