package dev.heddle.loading;

import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.objectweb.asm.ClassReader;

/** The information that is read from a class file without parsing its code. */
final class ClassFile {

    private static final int MAGIC = 0xCAFEBABE;
    private static final int HEADER = 8;
    private static final int TEXT = 1;

    private ClassFile() {}

    /** Returns the Java version that a class was compiled for, or 0 if the bytes are not a class file. */
    static int javaVersion(byte[] bytes) {
        ByteBuffer header = ByteBuffer.wrap(bytes);
        return bytes.length < HEADER || header.getInt() != MAGIC ? 0 : (header.getInt() & 0xFFFF) - 44;
    }

    /**
     * Returns the internal names of a class's direct interfaces. Returns none for an interface, or for invalid bytes.
     */
    static List<String> interfaces(byte[] bytes) {
        return read(bytes, List.of(),
                reader -> Modifier.isInterface(reader.getAccess()) ? List.of() : List.of(reader.getInterfaces()));
    }

    /** Returns the name of the superclass, with slashes, or null for invalid bytes. */
    static String superclass(byte[] bytes) {
        return read(bytes, null, ClassReader::getSuperName);
    }

    /** Returns true if the bytes are valid, and the constant pool contains a string that {@code isMarker} accepts. */
    static boolean mentions(byte[] bytes, Predicate<String> isMarker) {
        return read(bytes, false, reader -> mentions(reader, bytes, isMarker));
    }

    private static boolean mentions(ClassReader reader, byte[] bytes, Predicate<String> isMarker) {
        for (int index = 1; index < reader.getItemCount(); index++) {
            int at = reader.getItem(index);
            if (at > 0 && bytes[at - 1] == TEXT
                    && isMarker.test(new String(bytes, at + 2, reader.readUnsignedShort(at), StandardCharsets.UTF_8))) {
                return true;
            }
        }
        return false;
    }

    private static <T> T read(byte[] bytes, T ifInvalid, Function<ClassReader, T> query) {
        try {
            return query.apply(new ClassReader(bytes));
        } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
            // The rewriter reports such a class if it is loaded.
            return ifInvalid;
        }
    }
}
