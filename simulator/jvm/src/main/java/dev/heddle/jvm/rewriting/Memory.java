package dev.heddle.jvm.rewriting;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;

/** The methods of the JDK's internal {@code Unsafe} that Heddle needs. Available once the agent is installed. */
public interface Memory {
    Memory UNSAFE = Forwarding.toUnsafe(Memory.class, MethodHandles.lookup());

    /**
     * Returns the offset of a field in a JDK class.
     *
     * @throws IllegalStateException if this JDK has no such field
     */
    static long offset(Class<?> type, String field) {
        try {
            return UNSAFE.objectFieldOffset(type, field);
        } catch (InternalError absent) {
            throw JdkRewriter.lacks(type.getName() + "." + field);
        }
    }

    long objectFieldOffset(Class<?> type, String field);

    Object getReference(Object object, long offset);

    void putReference(Object object, long offset, Object value);

    long getLong(Object object, long offset);

    boolean compareAndSetLong(Object object, long offset, long expected, long value);

    boolean getBoolean(Object object, long offset);

    void putBoolean(Object object, long offset, boolean value);

    Object staticFieldBase(Field field);

    long staticFieldOffset(Field field);

    void putByte(Object object, long offset, byte value);

    void putShort(Object object, long offset, short value);

    void putInt(Object object, long offset, int value);

    void putLong(Object object, long offset, long value);

    long allocateMemory(long bytes);

    long reallocateMemory(long address, long bytes);

    void freeMemory(long address);

    void invokeCleaner(ByteBuffer buffer);

    byte getByte(Object object, long offset);

    short getShort(Object object, long offset);

    int getInt(Object object, long offset);

    void park(boolean absolute, long time);

    void unpark(Object thread);

    Object allocateInstance(Class<?> type);
}
