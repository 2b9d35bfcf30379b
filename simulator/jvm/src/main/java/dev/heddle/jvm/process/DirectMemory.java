package dev.heddle.jvm.process;

import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.Unsimulated;
import java.lang.ref.WeakReference;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The memory that one process has allocated outside of the heap. The garbage collector cannot free it after a crash,
 * because the execution's history still refers to the objects of the process.
 *
 * <p>A fake or a property may still read such memory. Emptying a buffer prevents that, but not for its views. So
 * buffers with views, such as the chunks of a pool, are freed much later, and blocks only when the execution ends.
 */
public final class DirectMemory {
    private final Buffers plain = new Buffers();
    private final Buffers viewed = new Buffers();
    /** The addresses of the blocks from {@code Unsafe} that have not been freed. */
    private final Set<Long> blocks = new TreeSet<>();

    DirectMemory() {}

    /** Returns the memory of the calling process, or empty if other processes may share the running code's results. */
    private static Optional<DirectMemory> ofCaller() {
        Carrier carrier = Carrier.current();
        if (carrier == null || carrier.running() == null) {
            return Optional.empty();
        }
        SimulatedProcess process = SimulatedProcess.of(carrier);
        if (process.node() == null || process.statics.isShared()) {
            return Optional.empty();
        }
        carrier.dependsOnProcess();
        return Optional.of(process.directMemory);
    }

    /** Records that the running code has allocated a buffer. */
    public static void recordBuffer(ByteBuffer buffer) {
        ofCaller().ifPresent(memory -> memory.plain.add(buffer));
    }

    private static long addressOf(ByteBuffer buffer) {
        return Memory.UNSAFE.getLong(buffer, BufferFields.ADDRESS);
    }

    /** The offsets, which are not available until the agent is installed. */
    private static final class BufferFields {
        static final long ADDRESS = Memory.offset(Buffer.class, "address");
        static final long CAPACITY = Memory.offset(Buffer.class, "capacity");
    }

    /** Records that the running code creates a view of a buffer. */
    public static void recordView(ByteBuffer buffer) {
        // The JDK views buffers while it loads classes, so this method must not link a lambda.
        SimulatedProcess caller = SimulatedProcess.current();
        if (caller == null || buffer.capacity() == 0) {
            return;
        }
        for (SimulatedProcess process : caller.jvm().processes) {
            process.directMemory.markAsViewed(buffer);
        }
        for (DirectMemory memory : caller.jvm().orphanedMemory.oldestFirst) {
            memory.markAsViewed(buffer);
        }
    }

    private void markAsViewed(ByteBuffer buffer) {
        if (plain.buffers.isEmpty()) {
            return;
        }
        WeakReference<ByteBuffer> known = plain.buffers.remove(addressOf(buffer));
        if (known != null && known.refersTo(buffer)) {
            plain.allocatedBytes -= buffer.capacity();
            viewed.add(buffer);
        }
    }

    private static final class Buffers {
        /** The buffers by address, because a set would assign identity hashes. */
        private final Map<Long, WeakReference<ByteBuffer>> buffers = new TreeMap<>();
        /** The total size, including collected buffers, so that the collector cannot decide when one is emptied. */
        private long allocatedBytes;
        private int sizeAfterPruning;

        private void add(ByteBuffer buffer) {
            buffers.put(addressOf(buffer), new WeakReference<>(buffer));
            allocatedBytes += buffer.capacity();
            if (buffers.size() > 2 * sizeAfterPruning) {
                Unsimulated.run(() -> buffers.values().removeIf(reference -> reference.refersTo(null)));
                sizeAfterPruning = buffers.size();
            }
        }

        private void free() {
            for (WeakReference<ByteBuffer> reference : buffers.values()) {
                ByteBuffer buffer = reference.get();
                if (buffer != null) {
                    // An empty buffer throws if it is read after all, instead of crashing the JVM.
                    Memory.UNSAFE.putInt(buffer.limit(0), BufferFields.CAPACITY, 0);
                    Memory.UNSAFE.invokeCleaner(buffer);
                }
            }
            buffers.clear();
            allocatedBytes = 0;
        }
    }

    /** Records that the running code has allocated a block. */
    public static void recordBlock(long address) {
        ofCaller().ifPresent(memory -> memory.blocks.add(address));
    }

    /** Records that the running code frees a block. */
    public static void forgetBlock(long address) {
        SimulatedProcess caller = SimulatedProcess.current();
        if (caller != null) {
            // A property or a fake may free the block on behalf of its process.
            caller.jvm().processes.forEach(process -> process.directMemory.blocks.remove(address));
            caller.jvm().orphanedMemory.oldestFirst.forEach(memory -> memory.blocks.remove(address));
        }
    }

    private void freeBlocks() {
        blocks.forEach(Memory.UNSAFE::freeMemory);
    }

    /** The memory of the processes that have crashed. It is freed late, because a fake may have kept a buffer. */
    static final class Orphaned {
        private static final long MAX_BYTES = 256L << 20;
        private static final long MAX_VIEWED_BYTES = 512L << 20;

        private final Deque<DirectMemory> oldestFirst = new ArrayDeque<>();

        void add(DirectMemory memory) {
            oldestFirst.add(memory);
            freeOldest(oldestFirst.stream().map(orphan -> orphan.plain).toList(), MAX_BYTES);
            freeOldest(oldestFirst.stream().map(orphan -> orphan.viewed).toList(), MAX_VIEWED_BYTES);
        }

        private static void freeOldest(List<Buffers> ofProcesses, long maxBytes) {
            long bytes = ofProcesses.stream().mapToLong(buffers -> buffers.allocatedBytes).sum();
            for (Buffers oldest : ofProcesses) {
                if (bytes <= maxBytes) {
                    return;
                }
                bytes -= oldest.allocatedBytes;
                Unsimulated.run(oldest::free);
            }
        }

        /** Ends an execution. Its buffers are now garbage, but no collector frees its blocks. */
        void clear() {
            oldestFirst.forEach(DirectMemory::freeBlocks);
            oldestFirst.clear();
        }
    }
}
