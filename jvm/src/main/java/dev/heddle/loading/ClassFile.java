package dev.heddle.loading;

import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Predicate;
import org.objectweb.asm.ClassReader;

/**
 * The facts that are read from a class file without parsing its code.
 *
 * @param superclass the name of the superclass, with slashes
 * @param mentionsMarker true if the constant pool has a text that was looked for
 */
record ClassFile(String superclass, boolean mentionsMarker) {

    private static final int MAGIC = 0xCAFEBABE;
    private static final int HEADER = 8;
    private static final int TEXT = 1;

    /** Returns the Java version that a class was compiled for, or 0 if the bytes are not those of a class. */
    static int javaVersion(byte[] bytes) {
        ByteBuffer header = ByteBuffer.wrap(bytes);
        return bytes.length < HEADER || header.getInt() != MAGIC ? 0 : (header.getInt() & 0xFFFF) - 44;
    }

    /** Returns the direct interfaces of a class, with slashes. Returns none for an interface, or for invalid bytes. */
    static List<String> interfaces(byte[] bytes) {
        try {
            ClassReader reader = new ClassReader(bytes);
            return Modifier.isInterface(reader.getAccess()) ? List.of() : List.of(reader.getInterfaces());
        } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
            return List.of();
        }
    }

    /**
     * Reads the constant pool and the header.
     *
     * @param isMarker accepts the texts to look for among the constants
     * @throws IllegalArgumentException if the bytes are not those of a class
     */
    static ClassFile read(byte[] bytes, Predicate<String> isMarker) {
        try {
            ClassReader reader = new ClassReader(bytes);
            return new ClassFile(reader.getSuperName(), mentions(reader, bytes, isMarker));
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("not a complete class file", e);
        }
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
}
