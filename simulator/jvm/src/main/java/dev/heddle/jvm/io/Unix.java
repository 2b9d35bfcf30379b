package dev.heddle.jvm.io;

import dev.heddle.jvm.files.Errno;
import dev.heddle.jvm.files.ErrnoException;
import dev.heddle.jvm.files.NativeBytes;
import dev.heddle.jvm.rewriting.JdkRewriter;
import dev.heddle.jvm.rewriting.Memory;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.nio.charset.Charset;
import java.util.stream.Stream;

/** The JDK's constants, exceptions and native methods for Linux and macOS. */
final class Unix {
    private static final Charset NAMES = Charset.forName(System.getProperty("sun.jnu.encoding"));
    private static final Class<?> CONSTANTS = type("sun.nio.fs.UnixConstants");
    private static final Class<?> EXCEPTION = type("sun.nio.fs.UnixException");

    private static final int[] ERROR_NUMBERS =
            Stream.of(Errno.values()).mapToInt(errno -> constant(errno.name(), errno.numberOnLinux)).toArray();

    /** An operation with a result. */
    interface Query<T> {
        T run() throws ErrnoException;
    }

    /** An operation without a result. */
    interface Command {
        void run() throws ErrnoException;
    }

    private Unix() {}

    static Class<?> type(String name) {
        try {
            return Class.forName(name, false, null);
        } catch (ClassNotFoundException e) {
            throw JdkRewriter.lacks(name);
        }
    }

    /** Returns an operating system constant, such as {@code O_CREAT}, or {@code ifUnknown}. */
    static int constant(String name, int ifUnknown) {
        try {
            Field field = CONSTANTS.getDeclaredField(name);
            field.setAccessible(true);
            return field.getInt(null);
        } catch (ReflectiveOperationException unknown) {
            return ifUnknown;
        }
    }

    /** Returns a static JDK method. Calls through the handle are not intercepted. */
    static MethodHandle method(String owner, String name, MethodType signature) {
        try {
            Class<?> type = type(owner);
            return MethodHandles.privateLookupIn(type, MethodHandles.lookup()).findStatic(type, name, signature);
        } catch (ReflectiveOperationException e) {
            throw JdkRewriter.lacks(owner + "." + name);
        }
    }

    static String text(long address) {
        return new String(NativeBytes.string(address), NAMES);
    }

    static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(NAMES);
    }

    /** Runs a {@code java.nio.file} operation. Throws the JDK's {@code UnixException} if it fails. */
    static <T> T ask(Query<T> query) throws Exception {
        try {
            return query.run();
        } catch (ErrnoException e) {
            Object exception = Memory.UNSAFE.allocateInstance(EXCEPTION);
            Memory.UNSAFE.putInt(exception, Memory.offset(EXCEPTION, "errno"), number(e.errno));
            throw (Exception) exception;
        }
    }

    /** Like {@link #ask}, for an operation without a result. */
    static void run(Command command) throws Exception {
        ask(() -> {
            command.run();
            return null;
        });
    }

    /** Runs an operation, and returns its error number or 0. */
    static int errorOf(Command command) {
        try {
            command.run();
            return 0;
        } catch (ErrnoException e) {
            return number(e.errno);
        }
    }

    static int number(Errno errno) {
        return ERROR_NUMBERS[errno.ordinal()];
    }

    /** Runs a stream or channel operation. */
    static <T> T transfer(Query<T> query) throws IOException {
        try {
            return query.run();
        } catch (ErrnoException e) {
            throw new IOException(e.getMessage());
        }
    }

    /** Like {@link #transfer}, for an operation without a result. */
    static void change(Command command) throws IOException {
        transfer(() -> {
            command.run();
            return null;
        });
    }
}
