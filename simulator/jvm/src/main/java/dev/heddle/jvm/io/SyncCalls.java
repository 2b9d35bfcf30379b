package dev.heddle.jvm.io;

import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.thread.SyncWaits;
import java.io.FileDescriptor;

/**
 * The methods of channels and mappings that wait for a slow disk.
 *
 * <p>They wait on entry, and not in their system call. Around that call the JDK holds monitors that the simulation does
 * not track, on which a thread that writes to the channel, closes it or interrupts the caller would get stuck.
 */
public final class SyncCalls {
    private static final String CHANNEL = "sun.nio.ch.FileChannelImpl";
    private static final long DESCRIPTOR = Memory.offset(Unix.type(CHANNEL), "fd");

    private SyncCalls() {}

    @Intercept.BeforeBody({CHANNEL + ".force", "sun.nio.ch.SimpleAsynchronousFileChannelImpl.force",
        "java.nio.MappedByteBuffer.force", "jdk.internal.foreign.MappedMemorySegmentImpl.force"})
    public static void beforeForce() {
        SyncWaits.awaitDisk();
    }

    @Intercept.BeforeBody({CHANNEL + ".write", CHANNEL + ".transferFrom"})
    public static void beforeWrite(Object channel) {
        if (SyncWaits.isDiskSlow()) {
            FileDescriptor descriptor = (FileDescriptor) Memory.UNSAFE.getReference(channel, DESCRIPTOR);
            awaitDiskIfSynchronous(Descriptors.number(descriptor));
        }
    }

    /** Waits for a slow disk if each write to a file is also a sync. */
    static void awaitDiskIfSynchronous(int descriptor) {
        if (SyncWaits.isDiskSlow() && Descriptors.isSynchronous(descriptor)) {
            SyncWaits.awaitDisk();
        }
    }
}
