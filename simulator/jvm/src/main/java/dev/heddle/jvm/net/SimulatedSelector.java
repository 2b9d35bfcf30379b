package dev.heddle.jvm.net;

import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A selector for simulated channels. It reports them in registration order. */
final class SimulatedSelector extends AbstractSelector {

    private final WaitQueue waiting;
    private final List<Key> keys = new ArrayList<>();
    private final Set<SelectionKey> selected = new LinkedHashSet<>();
    private boolean woken;

    SimulatedSelector(SelectorProvider provider, WaitQueue waiting) {
        super(provider);
        this.waiting = waiting;
    }

    @Override
    protected SelectionKey register(AbstractSelectableChannel channel, int operations, Object attachment) {
        requireOpen();
        Key key = new Key(channel, operations);
        key.attach(attachment);
        keys.add(key);
        ((Selectable) channel).state().watch(() -> {
            if (key.pendingOps() != 0) {
                waiting.signal();
            }
        });
        return key;
    }

    @Override
    public Set<SelectionKey> keys() {
        requireOpen();
        return Collections.unmodifiableSet(new KeyView());
    }

    @Override
    public Set<SelectionKey> selectedKeys() {
        requireOpen();
        return selected;
    }

    @Override
    public int selectNow() {
        return selectWithin(0);
    }

    @Override
    public int select(long timeoutMillis) {
        if (timeoutMillis < 0) {
            throw new IllegalArgumentException("Negative timeout");
        }
        return selectWithin(timeoutMillis == 0 ? WaitQueue.FOREVER : TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
    }

    @Override
    public int select() {
        return selectWithin(WaitQueue.FOREVER);
    }

    private int selectWithin(long nanos) {
        requireOpen();
        removeCancelled();
        keys.forEach(key -> key.polled = key.interest);
        waiting.await(() -> woken || keys.stream().anyMatch(key -> key.pendingOps() != 0), nanos);
        woken = false;
        removeCancelled();
        int updated = 0;
        for (Key key : keys) {
            int pending = key.pendingOps();
            if (pending != 0) {
                int before = selected.add(key) ? 0 : key.ready;
                key.ready = before | pending;
                updated += key.ready == before ? 0 : 1;
            }
        }
        return updated;
    }

    private void removeCancelled() {
        if (cancelledKeys().isEmpty()) {
            return;
        }
        for (Key key : List.copyOf(keys)) {
            if (!key.isValid()) {
                keys.remove(key);
                selected.remove(key);
                deregister(key);
            }
        }
        cancelledKeys().clear();
    }

    private void requireOpen() {
        if (!isOpen()) {
            throw new ClosedSelectorException();
        }
    }

    @Override
    public Selector wakeup() {
        woken = true;
        waiting.signal();
        return this;
    }

    @Override
    protected void implCloseSelector() {
        keys.forEach(Key::cancel);
        removeCancelled();
        wakeup();
    }

    /** A view of the keys that can be iterated while keys are added and removed. */
    private final class KeyView extends AbstractSet<SelectionKey> {

        @Override
        public Iterator<SelectionKey> iterator() {
            return List.<SelectionKey>copyOf(keys).iterator();
        }

        @Override
        public int size() {
            return keys.size();
        }
    }

    private final class Key extends AbstractSelectionKey {

        private final SelectableChannel channel;
        private int interest;
        /** The interest set when the last selection began. Later changes affect only the next one. */
        private int polled;
        private int ready;

        Key(SelectableChannel channel, int interest) {
            this.channel = channel;
            this.interest = interest;
        }

        /** Returns the operations of interest that would not block now. */
        int pendingOps() {
            return isValid() ? polled & interest & ((Selectable) channel).readyOps() : 0;
        }

        @Override
        public SelectableChannel channel() {
            return channel;
        }

        @Override
        public Selector selector() {
            return SimulatedSelector.this;
        }

        @Override
        public int interestOps() {
            requireValid();
            return interest;
        }

        @Override
        public SelectionKey interestOps(int operations) {
            requireValid();
            if ((operations & ~channel.validOps()) != 0) {
                throw new IllegalArgumentException();
            }
            interest = operations;
            return this;
        }

        @Override
        public int readyOps() {
            requireValid();
            return ready;
        }

        private void requireValid() {
            if (!isValid()) {
                throw new CancelledKeyException();
            }
        }
    }
}
