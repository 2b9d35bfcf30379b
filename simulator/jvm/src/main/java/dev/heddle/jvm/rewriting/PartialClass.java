package dev.heddle.jvm.rewriting;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A JDK class of which only the methods that may need rewriting are parsed. All others are copied as bytes, which
 * shortens each start. Uses no lambda, because it runs while the JVM loads the classes that link lambdas.
 */
final class PartialClass implements Opcodes {
    /** The range of the constant pool tags for references to fields and methods (JVMS 4.4). */
    private static final int CLASS_REFERENCE = 7;
    private static final int FIELD_REFERENCE = 9;
    private static final int INTERFACE_METHOD_REFERENCE = 11;
    /** The size of the flags, name and descriptor of a member, and of the name and length of an attribute. */
    private static final int HEADER = 6;

    private final byte[] bytes;
    private final ClassReader reader;
    private final Handlers handlers;
    private final char[] buffer;
    /** The name and descriptor of each method that is parsed. */
    private final Set<String> selected = new HashSet<>();

    /** A change to one method. */
    interface Rewriting {
        /** @param type the method's class, without members */
        void rewrite(ClassNode type, MethodNode method);
    }

    /**
     * Selects the methods that are intercepted, use an intercepted member, take a lock, or test for a pool's thread.
     *
     * @param withCatching true to also select the methods that have exception handlers
     */
    PartialClass(byte[] bytes, Handlers handlers, boolean withCatching) {
        this.bytes = bytes;
        this.handlers = handlers;
        reader = Code.reader(bytes);
        buffer = new char[reader.getMaxStringLength()];
        int interfaces = reader.header + HEADER;
        int fields = interfaces + 2 + 2 * reader.readUnsignedShort(interfaces);
        int methods = select(fields, withCatching);
        select(methods, withCatching);
    }

    /** Scans a table of fields or methods, and returns the offset of its end. */
    private int select(int table, boolean withCatching) {
        int offset = table + 2;
        for (int members = reader.readUnsignedShort(table); members > 0; members--) {
            int member = offset;
            String name = reader.readUTF8(member + 2, buffer);
            boolean affected = isIntercepted(reader.header + 2, name);
            offset += HEADER + 2;
            for (int attributes = reader.readUnsignedShort(member + HEADER); attributes > 0; attributes--) {
                affected |= reader.readUTF8(offset, buffer).equals("Code") && isAffected(offset + HEADER, withCatching);
                offset += HEADER + reader.readInt(offset + 2);
            }
            if (affected) {
                selected.add(name.concat(reader.readUTF8(member + 4, buffer)));
            }
        }
        return offset;
    }

    /** Scans a code attribute. Takes each byte for an opcode, so it may select too much, but never too little. */
    private boolean isAffected(int attribute, boolean withCatching) {
        int start = attribute + 8;
        int end = start + reader.readInt(attribute + 4);
        for (int offset = start; offset < end; offset++) {
            int opcode = bytes[offset] & 0xFF;
            if (opcode == MONITORENTER || (opcode >= GETSTATIC && opcode <= INVOKEINTERFACE
                    && refersToIntercepted(reader.readUnsignedShort(offset + 1)))) {
                return true;
            }
            if (opcode == INSTANCEOF && refersToForkJoinWorker(reader.readUnsignedShort(offset + 1))) {
                return true;
            }
        }
        return withCatching && reader.readUnsignedShort(end) > 0;
    }

    private boolean refersToForkJoinWorker(int constant) {
        int item = constant < reader.getItemCount() ? reader.getItem(constant) : 0;
        return item > 0 && bytes[item - 1] == CLASS_REFERENCE
                && reader.readUTF8(item, buffer).equals(CallSites.FORK_JOIN_WORKER);
    }

    private boolean refersToIntercepted(int constant) {
        int item = constant < reader.getItemCount() ? reader.getItem(constant) : 0;
        return item > 0 && bytes[item - 1] >= FIELD_REFERENCE && bytes[item - 1] <= INTERFACE_METHOD_REFERENCE
                && isIntercepted(item, reader.readUTF8(reader.getItem(reader.readUnsignedShort(item + 2)), buffer));
    }

    /** @param owner the offset of the reference to the member's class */
    private boolean isIntercepted(int owner, String name) {
        if (name.equals(KeySites.HASH)) {
            return true;
        }
        for (Interception one : handlers.named(name)) {
            if (one.owner().equals("java/lang/Object") || one.owner().equals(reader.readClass(owner, buffer))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the class with its selected methods changed. The result is equivalent to that of {@link Code#write}.
     *
     * @param options the options of the {@link ClassReader}
     */
    byte[] rewrite(int options, Rewriting rewriting) {
        if (selected.isEmpty()) {
            return bytes;
        }
        ClassNode type = new ClassNode();
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(new ClassVisitor(ASM9, writer) {
            @Override
            public void visit(int version, int access, String name, String signature, String base, String[] ifaces) {
                type.visit(version, access, name, signature, base, ifaces);
                super.visit(V1_6, access, name, signature, base, ifaces);
            }

            @Override
            public MethodVisitor visitMethod(int access, String name, String desc, String signature, String[] thrown) {
                if (!selected.contains(name.concat(desc))) {
                    return writer.visitMethod(access, name, desc, signature, thrown);
                }
                return new MethodNode(ASM9, access, name, desc, signature, thrown) {
                    @Override
                    public void visitEnd() {
                        rewriting.rewrite(type, this);
                        accept(writer);
                    }
                };
            }
        }, options);
        return ByteBuffer.wrap(writer.toByteArray())
                .put(Code.VERSION_OFFSET, bytes, Code.VERSION_OFFSET, Integer.BYTES).array();
    }
}
