package dev.heddle.jvm.files;

import dev.heddle.jvm.rewriting.Memory;
import java.nio.Buffer;
import java.nio.ByteBuffer;

/** Access to native memory by address. */
public final class NativeBytes {
    private static final long ADDRESS = Memory.offset(Buffer.class, "address");
    private static final long CAPACITY = Memory.offset(Buffer.class, "capacity");
    private static final ByteBuffer EMPTY = ByteBuffer.allocateDirect(0);

    private NativeBytes() {}

    /** Returns a buffer for a range of memory. */
    public static ByteBuffer at(long address, int length) {
        ByteBuffer buffer = EMPTY.duplicate();
        Memory.UNSAFE.putLong(buffer, ADDRESS, address);
        Memory.UNSAFE.putInt(buffer, CAPACITY, length);
        return buffer.limit(length);
    }

    /** Returns the bytes of a C string, without the terminating null. */
    public static byte[] string(long address) {
        ByteBuffer memory = at(address, Integer.MAX_VALUE);
        int length = 0;
        while (memory.get(length) != 0) {
            length++;
        }
        byte[] bytes = new byte[length];
        memory.get(bytes);
        return bytes;
    }
}
