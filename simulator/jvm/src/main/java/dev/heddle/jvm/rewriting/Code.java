package dev.heddle.jvm.rewriting;

import dev.heddle.harness.support.text.SourceLocation;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Utilities that build and insert instruction sequences. */
final class Code implements Opcodes {
    private static final Type OBJECT = Type.getType(Object.class);
    /** The offset of the minor and major version in a class file. */
    static final int VERSION_OFFSET = 4;

    private Code() {}

    /** Parses a class of any version. ASM rejects versions that are newer than itself, such as those of a new JDK. */
    static ClassNode read(byte[] bytes, int options) {
        ClassNode type = new ClassNode();
        reader(bytes).accept(type, options);
        type.version = ByteBuffer.wrap(bytes).getInt(VERSION_OFFSET);
        return type;
    }

    /**
     * Returns the bytes of a changed class. Its constants keep their original positions, because
     * the JVM takes quadratic time to redefine a class whose constants have moved.
     */
    static byte[] write(ClassNode type, byte[] original) {
        ClassWriter writer = new ClassWriter(reader(original), ClassWriter.COMPUTE_MAXS);
        // From Java 7 on, ASM takes the stack size from the frames, which the JVM drops from JDK classes.
        int version = type.version;
        type.version = Math.min(version & 0xFFFF, V1_6);
        type.accept(writer);
        type.version = version;
        return ByteBuffer.wrap(writer.toByteArray()).putInt(VERSION_OFFSET, version).array();
    }

    static ClassReader reader(byte[] bytes) {
        return new ClassReader(ByteBuffer.wrap(bytes.clone()).putInt(VERSION_OFFSET, V17).array());
    }

    static InsnList of(AbstractInsnNode... instructions) {
        InsnList list = new InsnList();
        for (AbstractInsnNode instruction : instructions) {
            list.add(instruction);
        }
        return list;
    }

    static MethodInsnNode call(Method method) {
        return new MethodInsnNode(INVOKESTATIC, Type.getInternalName(method.getDeclaringClass()), method.getName(),
                Type.getMethodDescriptor(method));
    }

    /** Returns the types of the receiver, if there is one, and of the arguments. */
    static List<Type> values(String owner, String descriptor, boolean isStatic) {
        List<Type> values = new ArrayList<>(Arrays.asList(Type.getArgumentTypes(descriptor)));
        if (!isStatic) {
            values.add(0, Type.getObjectType(owner));
        }
        return values;
    }

    /** Returns the cast instruction that converts a handler's result to the given type. */
    static InsnList cast(Method handler, Type wanted) {
        return handler.getReturnType() == Object.class && !wanted.equals(OBJECT)
                ? of(new TypeInsnNode(CHECKCAST, wanted.getInternalName()))
                : of();
    }

    /** Returns instructions that load values from consecutive local variables. */
    static InsnList load(List<Type> values, int firstLocal) {
        InsnList list = new InsnList();
        int local = firstLocal;
        for (Type value : values) {
            list.add(new VarInsnNode(value.getOpcode(ILOAD), local));
            local += value.getSize();
        }
        return list;
    }

    /**
     * Returns instructions that leave the values on top of the stack unchanged, and run {@code use} with copies of the
     * first {@code copies} of these values. The first value stays on the stack, so that the message of a
     * {@link NullPointerException} still names its origin.
     */
    static InsnList withCopies(MethodNode method, List<Type> values, int copies, InsnList use) {
        if (copies == 0) {
            return use;
        }
        InsnList list = of(new InsnNode(values.get(0).getSize() == 1 ? DUP : DUP2));
        List<Type> spilled = values.subList(1, values.size());
        int local = method.maxLocals;
        for (Type value : spilled) {
            list.insert(new VarInsnNode(value.getOpcode(ISTORE), local));
            local += value.getSize();
        }
        list.add(load(spilled.subList(0, copies - 1), method.maxLocals));
        list.add(use);
        list.add(load(spilled, method.maxLocals));
        local = method.maxLocals;
        for (Type value : spilled) {
            if (value.getSort() >= Type.ARRAY) {
                // Clear the temporary variable, so that the object can be garbage collected.
                list.add(of(new InsnNode(ACONST_NULL), new VarInsnNode(ASTORE, local)));
            }
            local += value.getSize();
        }
        return list;
    }

    /**
     * Surrounds a method's body with instructions. If the body throws, {@code failed} runs instead of {@code after}.
     */
    static void surround(
            ClassNode type, MethodNode method, InsnList before, Supplier<InsnList> after, InsnList failed) {
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction.getOpcode() >= IRETURN && instruction.getOpcode() <= RETURN) {
                method.instructions.insertBefore(instruction, after.get());
            }
        }
        LabelNode start = new LabelNode();
        LabelNode handler = new LabelNode();
        before.add(start);
        method.instructions.insert(before);
        method.instructions.add(handler);
        if (hasFrames(type)) {
            Object[] locals = isStatic(method.access) ? new Object[0] : new Object[] {type.name};
            method.instructions.add(
                    new FrameNode(F_NEW, locals.length, locals, 1, new Object[] {"java/lang/Throwable"}));
        }
        method.instructions.add(failed);
        method.instructions.add(new InsnNode(ATHROW));
        method.tryCatchBlocks.add(new TryCatchBlockNode(start, handler, handler, null));
    }

    /**
     * Returns true if the next expanded frame declares a variable as {@code Object}, so that it can hold any object.
     * That is how javac and kotlinc declare the lock of a synchronized block.
     */
    static boolean isOnlyAnObject(VarInsnNode store) {
        AbstractInsnNode next = store;
        while (next != null && !(next instanceof FrameNode)) {
            next = next.getNext();
        }
        if (next == null) {
            return true;
        }
        int slot = 0;
        for (Object local : ((FrameNode) next).local) {
            if (slot == store.var) {
                return local.equals(OBJECT.getInternalName());
            }
            slot += local == LONG || local == DOUBLE ? 2 : 1;
        }
        return false;
    }

    /** Returns a line with its method, such as {@code Pool.java:41 (release)}. */
    static String locationOf(ClassNode type, MethodNode method, int line) {
        return SourceLocation.of(type.sourceFile, line, method.name);
    }

    static boolean hasFrames(ClassNode type) {
        return (type.version & 0xFFFF) >= V1_6;
    }

    static boolean isStatic(int access) {
        return (access & ACC_STATIC) != 0;
    }

    /** Returns the first real instruction at or after a label. */
    static AbstractInsnNode instructionAt(AbstractInsnNode label) {
        AbstractInsnNode next = label;
        while (next != null && next.getOpcode() < 0) {
            next = next.getNext();
        }
        return next;
    }

    static boolean isVirtual(MethodInsnNode call) {
        return call.getOpcode() == INVOKEVIRTUAL || call.getOpcode() == INVOKEINTERFACE;
    }
}
