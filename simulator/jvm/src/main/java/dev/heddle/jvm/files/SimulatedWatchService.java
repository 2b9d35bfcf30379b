package dev.heddle.jvm.files;

import dev.heddle.jvm.net.WaitQueue;

import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.Watchable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** A watch service that reports changes immediately, as on Linux. */
public final class SimulatedWatchService implements WatchService {
    /** The number of events at which a key reports an overflow instead, as in the JDK. */
    private static final int MAX_EVENTS = 512;

    private final WaitQueue waiting;
    private final Deque<Key> ready = new ArrayDeque<>();
    private final List<Key> keys = new ArrayList<>();
    private boolean closed;

    public SimulatedWatchService(WaitQueue waiting) {
        this.waiting = waiting;
    }

    /** Watches a directory, or changes the event kinds if it is already watched. */
    public WatchKey register(Path path, Directory directory, List<WatchEvent.Kind<?>> kinds) {
        requireOpen();
        Key key = keys.stream().filter(known -> known.directory == directory).findFirst()
                .orElseGet(() -> new Key(path, directory));
        key.kinds = kinds;
        return key;
    }

    @Override
    public WatchKey poll() {
        requireOpen();
        return ready.poll();
    }

    @Override
    public WatchKey poll(long timeout, TimeUnit unit) throws InterruptedException {
        if (!waiting.await(() -> closed || !ready.isEmpty(), unit.toNanos(timeout)) && Thread.interrupted()) {
            throw new InterruptedException();
        }
        return poll();
    }

    @Override
    public WatchKey take() throws InterruptedException {
        return poll(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        closed = true;
        List.copyOf(keys).forEach(Key::cancel);
        waiting.signal();
    }

    /** Stops watching without waking any thread, because the process has ended. */
    public void abandon() {
        List.copyOf(keys).forEach(Key::cancel);
    }

    private void requireOpen() {
        if (closed) {
            throw new ClosedWatchServiceException();
        }
    }

    private record Change<T>(Kind<T> kind, T context, int count) implements WatchEvent<T> {
        Change<T> after(WatchEvent<?> equal) {
            return new Change<>(kind, context, equal.count() + 1);
        }
    }

    private final class Key implements WatchKey {
        private final Path path;
        private final Directory directory;
        private final BiConsumer<WatchEvent.Kind<Path>, String> watcher = this::changed;
        private final List<WatchEvent<?>> events = new ArrayList<>();
        private List<WatchEvent.Kind<?>> kinds;
        private boolean queued;

        Key(Path path, Directory directory) {
            this.path = path;
            this.directory = directory;
            directory.watchers.add(watcher);
            keys.add(this);
        }

        /**
         * Queues the event for a change.
         *
         * @param name the name of an entry, or a dot if the directory itself was deleted
         */
        private void changed(WatchEvent.Kind<Path> kind, String name) {
            if (name.equals(".")) {
                cancel();
                signal();
            } else if (kinds.contains(kind)) {
                add(events.size() < MAX_EVENTS
                        ? new Change<>(kind, path.getFileSystem().getPath(name), 1)
                        : new Change<>(StandardWatchEventKinds.OVERFLOW, null, 1));
                signal();
            }
        }

        private void add(Change<?> change) {
            WatchEvent<?> last = events.isEmpty() ? null : events.getLast();
            if (last != null && last.kind() == change.kind && Objects.equals(last.context(), change.context)) {
                events.set(events.size() - 1, change.after(last));
            } else {
                events.add(change);
            }
        }

        private void signal() {
            if (!queued) {
                queued = true;
                ready.add(this);
                waiting.signal();
            }
        }

        @Override
        public boolean isValid() {
            return keys.contains(this);
        }

        @Override
        public List<WatchEvent<?>> pollEvents() {
            List<WatchEvent<?>> taken = new ArrayList<>(events);
            events.clear();
            return taken;
        }

        @Override
        public boolean reset() {
            queued = false;
            if (isValid() && !events.isEmpty()) {
                signal();
            }
            return isValid();
        }

        @Override
        public void cancel() {
            keys.remove(this);
            directory.watchers.remove(watcher);
        }

        @Override
        public Watchable watchable() {
            return path;
        }
    }
}
