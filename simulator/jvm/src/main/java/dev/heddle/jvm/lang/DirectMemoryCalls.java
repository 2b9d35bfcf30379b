package dev.heddle.jvm.lang;

import dev.heddle.jvm.process.DirectMemory;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import java.nio.ByteBuffer;

/** The calls that allocate, share and free {@link DirectMemory}. */
public final class DirectMemoryCalls {
    private DirectMemoryCalls() {}

    @Intercept.Call(value = "java.nio.ByteBuffer.allocateDirect", by = Intercept.Callers.CODE_UNDER_TEST)
    public static ByteBuffer allocateDirect(int capacity) {
        ByteBuffer buffer = ByteBuffer.allocateDirect(capacity);
        DirectMemory.recordBuffer(buffer);
        return buffer;
    }

    @Intercept.BeforeBody({"java.nio.DirectByteBuffer.slice", "java.nio.DirectByteBuffer.duplicate",
        "java.nio.DirectByteBuffer.asReadOnlyBuffer", "java.nio.DirectByteBuffer.asCharBuffer",
        "java.nio.DirectByteBuffer.asShortBuffer", "java.nio.DirectByteBuffer.asIntBuffer",
        "java.nio.DirectByteBuffer.asLongBuffer", "java.nio.DirectByteBuffer.asFloatBuffer",
        "java.nio.DirectByteBuffer.asDoubleBuffer"})
    public static void beforeViewing(Object buffer) {
        DirectMemory.recordView((ByteBuffer) buffer);
    }

    @Intercept.Call(value = "sun.misc.Unsafe.allocateMemory", by = Intercept.Callers.CODE_UNDER_TEST)
    public static long allocateMemory(Object unsafe, long bytes) {
        return reallocateMemory(unsafe, 0, bytes);
    }

    @Intercept.Call(value = "sun.misc.Unsafe.reallocateMemory", by = Intercept.Callers.CODE_UNDER_TEST)
    public static long reallocateMemory(Object unsafe, long oldAddress, long bytes) {
        long address = Memory.UNSAFE.reallocateMemory(oldAddress, bytes);
        beforeFreeing(unsafe, oldAddress);
        DirectMemory.recordBlock(address);
        return address;
    }

    @Intercept.BeforeCall(value = "sun.misc.Unsafe.freeMemory", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void beforeFreeing(Object unsafe, long address) {
        DirectMemory.forgetBlock(address);
    }
}
