package dev.heddle.jvm.rewriting;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** The generator of classes whose methods only forward their arguments. */
final class Forwarding implements Opcodes {
    private static final String OBJECT = "java/lang/Object";
    /** The class through which the JDK reaches the handlers, whose class loader it cannot see. */
    static final String BRIDGE = "java/lang/HeddleBridge";
    /** The static field of the bridge that holds an instance of its subclass. */
    static final String TARGET = "target";

    private Forwarding() {}

    /**
     * Returns an implementation of an interface whose methods call the methods of the same name in the JDK's internal
     * {@code Unsafe}, which source code cannot name.
     *
     * @param lookup a lookup in the interface's package
     */
    static <T> T toUnsafe(Class<T> methods, MethodHandles.Lookup lookup) {
        String unsafe = "jdk/internal/misc/Unsafe";
        ClassNode type = newClass(Type.getInternalName(methods) + "$Forwarding", OBJECT);
        type.interfaces.add(Type.getInternalName(methods));
        for (Method method : methods.getDeclaredMethods()) {
            if (Modifier.isAbstract(method.getModifiers())) {
                String descriptor = Type.getMethodDescriptor(method);
                type.methods.add(method(ACC_PUBLIC, method.getName(),
                        new MethodInsnNode(INVOKESTATIC, unsafe, "getUnsafe", "()L" + unsafe + ";"),
                        new MethodInsnNode(INVOKEVIRTUAL, unsafe, method.getName(), descriptor)));
            }
        }
        return methods.cast(instance(type, lookup));
    }

    /**
     * Defines the bridge in the JDK, unless another copy of Heddle has done so, and connects it to the handlers.
     *
     * @return true if the bridge is new
     */
    static boolean connectBridge(Collection<Method> handlers) throws ReflectiveOperationException {
        ClassNode bridge = newClass(BRIDGE, OBJECT);
        bridge.access |= ACC_ABSTRACT;
        bridge.fields.add(new FieldNode(ACC_PUBLIC | ACC_STATIC, TARGET, "L" + BRIDGE + ";", null, null));
        ClassNode target = newClass(Type.getInternalName(Forwarding.class) + "$Target", BRIDGE);
        for (Method handler : handlers) {
            MethodInsnNode call = callThroughBridge(handler);
            String virtual = call.name + "$target";
            bridge.methods.add(new MethodNode(ACC_PUBLIC | ACC_ABSTRACT, virtual, call.desc, null, null));
            bridge.methods.add(method(ACC_PUBLIC | ACC_STATIC, call.name,
                    new FieldInsnNode(GETSTATIC, BRIDGE, TARGET, "L" + BRIDGE + ";"),
                    new MethodInsnNode(INVOKEVIRTUAL, BRIDGE, virtual, call.desc)));
            target.methods.add(method(ACC_PUBLIC, virtual, new InsnNode(NOP), Code.call(handler)));
        }
        Class<?> defined = Class.forName(Object.class.getModule(), BRIDGE.replace('/', '.'));
        boolean isNew = defined == null;
        if (isNew) {
            defined = MethodHandles.privateLookupIn(Object.class, MethodHandles.lookup()).defineClass(bytes(bridge));
        }
        defined.getField(TARGET).set(null, instance(target, MethodHandles.lookup()));
        return isNew;
    }

    /** Returns the instruction with which the JDK calls a handler. */
    static MethodInsnNode callThroughBridge(Method handler) {
        return new MethodInsnNode(INVOKESTATIC, BRIDGE,
                handler.getDeclaringClass().getSimpleName() + "$" + handler.getName(),
                Type.getMethodDescriptor(handler));
    }

    /** Makes a class call its handlers through the bridge, because its loader may not see Heddle's classes. */
    static void useBridge(ClassNode type, Handlers handlers) {
        for (MethodNode method : type.methods) {
            for (AbstractInsnNode instruction : method.instructions) {
                if (instruction instanceof MethodInsnNode call && handlers.areDeclaredBy(call.owner)) {
                    call.name = call.owner.substring(call.owner.lastIndexOf('/') + 1) + "$" + call.name;
                    call.owner = BRIDGE;
                }
            }
        }
    }

    private static ClassNode newClass(String name, String superName) {
        ClassNode type = new ClassNode();
        type.visit(V17, ACC_PUBLIC | ACC_SUPER, name, null, superName, null);
        type.methods.add(method(ACC_PUBLIC, "<init>", new VarInsnNode(ALOAD, 0),
                new MethodInsnNode(INVOKESPECIAL, superName, "<init>", "()V")));
        return type;
    }

    /** Returns a method that loads a receiver and its own arguments, makes a call and returns the result. */
    private static MethodNode method(int access, String name, AbstractInsnNode receiver, MethodInsnNode call) {
        MethodNode method = new MethodNode(access, name, call.desc, null, null);
        method.instructions.add(receiver);
        method.instructions.add(Code.load(List.of(Type.getArgumentTypes(call.desc)), Code.isStatic(access) ? 0 : 1));
        method.instructions.add(call);
        method.instructions.add(new InsnNode(Type.getReturnType(call.desc).getOpcode(IRETURN)));
        return method;
    }

    private static Object instance(ClassNode type, MethodHandles.Lookup lookup) {
        try {
            return lookup.defineClass(bytes(type)).getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot define " + type.name, e);
        }
    }

    private static byte[] bytes(ClassNode type) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }
}
