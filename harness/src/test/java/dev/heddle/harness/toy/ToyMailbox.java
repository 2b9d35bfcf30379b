package dev.heddle.harness.toy;

import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Pending;
import java.util.ArrayDeque;
import java.util.Deque;

/** A FIFO mailbox, which reports to the engine as an adapter does: only its first message is ready. */
public final class ToyMailbox {
    private final Port port;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private boolean handling;

    private record Entry(Pending pending, Runnable handler) {}

    public ToyMailbox(Port port) {
        this.port = port;
    }

    /** Adds a message of the same node, or a message or timer that arrives. */
    public void add(Pending pending, Runnable handler) {
        port.queue(pending);
        entries.add(new Entry(pending, handler));
        if (entries.size() == 1 && !handling) {
            offerFirst();
        }
    }

    private void offerFirst() {
        if (!entries.isEmpty()) {
            port.ready(entries.peek().pending(), this::handleFirst);
        }
    }

    private void handleFirst() {
        handling = true;
        entries.remove().handler().run();
        handling = false;
        offerFirst();
    }
}
