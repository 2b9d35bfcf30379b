package dev.heddle.jvm;

import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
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
        if (carrier == null || carrier.running == null) {
            return Optional.empty();
        }
        SimulatedProcess process = carrier.process();
        if (process.node() == null || process.statics.shared) {
            return Optional.empty();
        }
        carrier.dependsOnProcess();
        return Optional.of(process.directMemory);
    }

    @Intercept.Call(value = "java.nio.ByteBuffer.allocateDirect", by = Intercept.Callers.CODE_UNDER_TEST)
    public static ByteBuffer allocateDirect(int capacity) {
        ByteBuffer buffer = ByteBuffer.allocateDirect(capacity);
        ofCaller().ifPresent(memory -> memory.plain.add(buffer));
        return buffer;
    }

    private static long addressOf(ByteBuffer buffer) {
        return Memory.UNSAFE.getLong(buffer, BufferFields.ADDRESS);
    }

    /** The offsets, which are not available until the agent is installed. */
    private static final class BufferFields {
        static final long ADDRESS = Memory.offset(Buffer.class, "address");
        static final long CAPACITY = Memory.offset(Buffer.class, "capacity");
    }

    @Intercept.BeforeBody({"java.nio.DirectByteBuffer.slice", "java.nio.DirectByteBuffer.duplicate",
        "java.nio.DirectByteBuffer.asReadOnlyBuffer", "java.nio.DirectByteBuffer.asCharBuffer",
        "java.nio.DirectByteBuffer.asShortBuffer", "java.nio.DirectByteBuffer.asIntBuffer",
        "java.nio.DirectByteBuffer.asLongBuffer", "java.nio.DirectByteBuffer.asFloatBuffer",
        "java.nio.DirectByteBuffer.asDoubleBuffer"})
    public static void beforeViewing(Object buffer) {
        // The JDK views buffers while it loads classes, so this method must not link a lambda.
        Carrier carrier = Carrier.current();
        if (carrier == null) {
            return;
        }
        for (SimulatedProcess process : carrier.jvm.processes) {
            process.directMemory.markAsViewed((ByteBuffer) buffer);
        }
        for (DirectMemory memory : carrier.jvm.orphanedMemory.oldestFirst) {
            memory.markAsViewed((ByteBuffer) buffer);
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
                SimulatedJvm.runOutside(() -> buffers.values().removeIf(reference -> reference.refersTo(null)));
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

    @Intercept.Call(value = "sun.misc.Unsafe.allocateMemory", by = Intercept.Callers.CODE_UNDER_TEST)
    public static long allocateMemory(Object unsafe, long bytes) {
        return reallocateMemory(unsafe, 0, bytes);
    }

    @Intercept.Call(value = "sun.misc.Unsafe.reallocateMemory", by = Intercept.Callers.CODE_UNDER_TEST)
    public static long reallocateMemory(Object unsafe, long oldAddress, long bytes) {
        long address = Memory.UNSAFE.reallocateMemory(oldAddress, bytes);
        beforeFreeing(unsafe, oldAddress);
        ofCaller().ifPresent(memory -> memory.blocks.add(address));
        return address;
    }

    @Intercept.BeforeCall(value = "sun.misc.Unsafe.freeMemory", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void beforeFreeing(Object unsafe, long address) {
        Carrier carrier = Carrier.current();
        if (carrier != null) {
            // A property or a fake may free the block on behalf of its process.
            carrier.jvm.processes.forEach(process -> process.directMemory.blocks.remove(address));
            carrier.jvm.orphanedMemory.oldestFirst.forEach(memory -> memory.blocks.remove(address));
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
                SimulatedJvm.runOutside(oldest::free);
            }
        }

        /** Ends an execution. Its buffers are now garbage, but no collector frees its blocks. */
        void clear() {
            oldestFirst.forEach(DirectMemory::freeBlocks);
            oldestFirst.clear();
        }
    }
}
