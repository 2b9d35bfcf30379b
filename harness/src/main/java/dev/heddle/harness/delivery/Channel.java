package dev.heddle.harness.delivery;

import java.util.Arrays;
import java.util.function.Predicate;

/** The pending messages from one endpoint to another, oldest first. */
public final class Channel {
    private final Endpoint from;
    private final Endpoint to;
    private final boolean ordered;
    private final boolean crossing;
    private Message[] items = new Message[4];
    private int head;
    private int size;
    /** Counts all messages ever sent. */
    final OccurrenceCounter occurrences = new OccurrenceCounter();
    /** The index among the channels that can deliver now, or -1. */
    int activeIndex = -1;
    /** True once a message has been added. Channels within a node only count messages. */
    boolean used;

    Channel(Endpoint from, Endpoint to, boolean ordered) {
        this.from = from;
        this.to = to;
        this.ordered = ordered;
        crossing = from.node() != to.node();
    }

    public Endpoint from() {
        return from;
    }

    public Endpoint to() {
        return to;
    }

    /** Returns true if the channel connects two nodes, false if it is within a node. */
    public boolean crossing() {
        return crossing;
    }

    /** Returns the number of pending messages. */
    public int size() {
        return size;
    }

    /** Returns true if a message is pending and no cut or crash prevents its delivery. */
    public boolean deliverable() {
        return activeIndex >= 0;
    }

    /** Returns the number of messages that could be delivered next: at most one if order is kept. */
    public int choices() {
        return ordered ? Math.min(size, 1) : size;
    }

    /** Returns the i-th oldest pending message. */
    public Message get(int i) {
        return items[head + i];
    }

    void add(Message message) {
        if (head + size == items.length) {
            makeRoom();
        }
        items[head + size++] = message;
        message.channel = this;
    }

    void remove(Message message) {
        int i = slotOf(message);
        message.channel = null;
        size--;
        if (i == head) {
            items[head++] = null;
        } else {
            System.arraycopy(items, i + 1, items, i, head + size - i);
            items[head + size] = null;
        }
        if (size == 0) {
            head = 0;
        }
    }

    /** Replaces a pending message. */
    void replace(Message message, Message other) {
        items[slotOf(message)] = other;
        other.channel = this;
        message.channel = null;
    }

    /** Removes the pending messages that match. */
    void discard(Predicate<Message> lost) {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            Message m = items[head + i];
            if (lost.test(m)) {
                m.channel = null;
            } else {
                items[kept++] = m;
            }
        }
        Arrays.fill(items, kept, head + size, null);
        head = 0;
        size = kept;
    }

    private int slotOf(Message message) {
        int i = head;
        while (items[i] != message) {
            i++;
        }
        return i;
    }

    private void makeRoom() {
        Message[] target = size > items.length / 2 ? new Message[items.length * 2] : items;
        System.arraycopy(items, head, target, 0, size);
        if (target == items) {
            Arrays.fill(items, size, head + size, null);
        }
        items = target;
        head = 0;
    }

    /** Returns the number of messages with a text that were sent so far. */
    public int sent(String text) {
        return occurrences.count(text);
    }
}
