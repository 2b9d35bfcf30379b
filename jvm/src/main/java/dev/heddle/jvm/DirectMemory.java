package dev.heddle.jvm;

import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import java.lang.ref.WeakReference;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The memory that one process has allocated outside of the heap. The garbage collector cannot free it after a crash,
 * because the execution's history still refers to the objects of the process.
 */
public final class DirectMemory {
    private final List<WeakReference<ByteBuffer>> buffers = new ArrayList<>();
    /** The addresses of the blocks from {@code Unsafe} that have not been freed. */
    private final Set<Long> blocks = new TreeSet<>();
    /** The sum of all allocations. Unlike the memory in use, it does not depend on the garbage collector. */
    private long allocatedBytes;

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
        ofCaller().ifPresent(memory -> {
            memory.buffers.add(new WeakReference<>(buffer));
            memory.allocatedBytes += capacity;
        });
        return buffer;
    }

    @Intercept.Call(value = "sun.misc.Unsafe.allocateMemory", by = Intercept.Callers.CODE_UNDER_TEST)
    public static long allocateMemory(Object unsafe, long bytes) {
        return reallocateMemory(unsafe, 0, bytes);
    }

    @Intercept.Call(value = "sun.misc.Unsafe.reallocateMemory", by = Intercept.Callers.CODE_UNDER_TEST)
    public static long reallocateMemory(Object unsafe, long oldAddress, long bytes) {
        long address = Memory.UNSAFE.reallocateMemory(oldAddress, bytes);
        beforeFreeing(unsafe, oldAddress);
        ofCaller().ifPresent(memory -> {
            memory.blocks.add(address);
            memory.allocatedBytes += bytes;
        });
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

    private void freeBuffers() {
        for (WeakReference<ByteBuffer> reference : buffers) {
            ByteBuffer buffer = reference.get();
            if (buffer != null) {
                // An empty buffer throws if it is read after all, instead of crashing the JVM.
                Memory.UNSAFE.putInt(buffer.limit(0), Memory.offset(Buffer.class, "capacity"), 0);
                Memory.UNSAFE.invokeCleaner(buffer);
            }
        }
    }

    /** The memory of the processes that have crashed. It is freed late, because a fake may have kept a buffer. */
    static final class Orphaned {
        private static final long MAX_BYTES = 256L << 20;

        private final Deque<DirectMemory> oldestFirst = new ArrayDeque<>();
        private long bytes;

        void add(DirectMemory memory) {
            oldestFirst.add(memory);
            bytes += memory.allocatedBytes;
            while (bytes > MAX_BYTES) {
                DirectMemory oldest = oldestFirst.remove();
                bytes -= oldest.allocatedBytes;
                oldest.freeBlocks();
                SimulatedJvm.runOutside(oldest::freeBuffers);
            }
        }

        /** Ends an execution. Its buffers are now garbage, but no collector frees its blocks. */
        void clear() {
            oldestFirst.forEach(DirectMemory::freeBlocks);
            oldestFirst.clear();
            bytes = 0;
        }
    }
}
