package dev.heddle.jvm.rewriting;

import java.util.Collection;
import java.util.Dictionary;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** A search for the final static fields of a JDK class that hold collections, counters, generators or pools. */
final class MutableConstants implements Opcodes {
    private static final List<Class<?>> MUTABLE_TYPES = List.of(
            Collection.class, Map.class, Dictionary.class, RandomGenerator.class, Executor.class, Timer.class);
    private static final Pattern MUTABLE_NAME =
            Pattern.compile("java\\.util\\.concurrent\\.atomic\\.(?!.*Updater).*|.*Cache");
    private static final Pattern IMMUTABLE_FACTORY = Pattern.compile("java/util/((List|Set|Map)\\.(of|copyOf).*"
            + "|Collections\\.(unmodifiable|empty|singleton).*|stream/Stream\\.toList)");

    private MutableConstants() {}

    static boolean areIn(byte[] classFile) {
        ClassNode type = new ClassNode(ASM9) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String desc, String signature, String[] thrown) {
                return name.equals("<clinit>") ? super.visitMethod(access, name, desc, signature, thrown) : null;
            }
        };
        Code.reader(classFile).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return type.methods.stream().flatMap(method -> List.of(method.instructions.toArray()).stream())
                .anyMatch(instruction -> assignsMutableConstant(type, instruction));
    }

    private static boolean assignsMutableConstant(ClassNode type, AbstractInsnNode instruction) {
        if (instruction.getOpcode() != PUTSTATIC) {
            return false;
        }
        FieldInsnNode store = (FieldInsnNode) instruction;
        if (type.fields.stream().noneMatch(field -> field.name.equals(store.name) && (field.access & ACC_FINAL) != 0)) {
            return false;
        }
        if (store.getPrevious() instanceof MethodInsnNode call
                && IMMUTABLE_FACTORY.matcher(call.owner + "." + call.name).matches()) {
            return false;
        }
        Type declared = Type.getType(store.desc);
        return declared.getSort() == Type.OBJECT && isMutable(declared.getClassName());
    }

    private static boolean isMutable(String name) {
        if (MUTABLE_NAME.matcher(name).matches()) {
            return true;
        }
        try {
            Class<?> type = Class.forName(name, false, ClassLoader.getSystemClassLoader());
            return MUTABLE_TYPES.stream().anyMatch(mutable -> mutable.isAssignableFrom(type));
        } catch (ClassNotFoundException notResolved) {
            // The class belongs to a module that an application must ask for, such as an incubator module.
            return false;
        }
    }
}
