package dev.heddle.jvm.rewriting;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * The transformation that lets each process construct an enum's constants separately, while preserving their identity.
 *
 * <p>The constants are allocated once. Each constructor gets a copy that is an ordinary method, and the enum's
 * initializer calls these copies on the existing objects. The fields of the constants are per-process, like the
 * enum's static fields. An enum that consists only of literals is left unchanged.
 */
public final class EnumConstants implements Opcodes {
    /** The name of the generated method that returns the class of each constant: {@code Class[] ()}. */
    public static final String CLASSES = "heddle$constantClasses";

    /** The name of the generated methods that replace the constructors. */
    public static final String CONSTRUCT = "heddle$construct";

    private static final String ENUM = "java/lang/Enum";
    private static final String CONSTRUCTOR = "<init>";

    private final Handlers handlers;
    private final Classes classes;
    private final Map<String, Boolean> stateful = new ConcurrentHashMap<>();

    EnumConstants(Handlers handlers, Classes classes) {
        this.handlers = handlers;
        this.classes = classes;
    }

    /** Returns true for an enum whose constants are constructed per process, and for the bodies of these constants. */
    boolean belongsToProcess(String name) {
        ClassNode type = classes.scope(name).compareTo(Scope.LIBRARY) < 0 ? null : classes.outline(name);
        if (type == null || (type.access & ACC_ENUM) == 0) {
            return false;
        }
        return type.superName.equals(ENUM)
                ? stateful.computeIfAbsent(name, unknown -> allocatesItsConstants(type)
                        && !family(type).stream().allMatch(member -> isPlain(member, type)))
                : belongsToProcess(type.superName);
    }

    /** Returns false for a Scala 3 enum, whose constants are created by its companion object. */
    private boolean allocatesItsConstants(ClassNode type) {
        return StaticFields.initializer(type) != null
                && allocations(type).size()
                        == type.fields.stream().filter(field -> (field.access & ACC_ENUM) != 0).count();
    }

    /**
     * Returns true for a compiler-generated switch table for a per-process enum. Creating the table initializes the
     * enum.
     */
    boolean isSwitchTable(String name) {
        ClassNode type = classes.outline(name);
        MethodNode initializer =
                type == null || (type.access & ACC_SYNTHETIC) == 0 ? null : StaticFields.initializer(type);
        return initializer != null && Stream.of(initializer.instructions.toArray())
                .anyMatch(code -> code instanceof FieldInsnNode field && belongsToProcess(field.owner));
    }

    /** Returns an enum and the bodies of its constants. */
    private List<ClassNode> family(ClassNode type) {
        return Stream.concat(Stream.of(type.name), allocations(type).stream().map(allocation -> allocation.desc))
                .distinct().map(classes::outline).toList();
    }

    /** Returns the instructions that allocate the constants. */
    private List<TypeInsnNode> allocations(ClassNode type) {
        MethodNode initializer = StaticFields.initializer(type);
        return Stream.of(initializer == null ? new AbstractInsnNode[0] : initializer.instructions.toArray())
                .filter(code -> code.getOpcode() == NEW).map(TypeInsnNode.class::cast)
                .filter(allocation -> isMember(allocation.desc, type.name)).toList();
    }

    private boolean isMember(String name, String enumName) {
        return name.startsWith(enumName) && classes.inherits(name, enumName);
    }

    /**
     * Returns true if the fields of a class never change, and are computed without calling a method or reading another
     * class's field.
     */
    private boolean isPlain(ClassNode member, ClassNode type) {
        return member.fields.stream().allMatch(field -> (field.access & ACC_SYNTHETIC) != 0
                || ((field.access & ACC_FINAL) != 0 && !field.desc.startsWith("[")))
                && member.methods.stream().filter(method -> method.name.startsWith("<"))
                        .flatMap(method -> Stream.of(method.instructions.toArray()))
                        .allMatch(code -> isPlain(code, type.name));
    }

    private boolean isPlain(AbstractInsnNode code, String enumName) {
        if (code instanceof MethodInsnNode call) {
            return call.name.equals(CONSTRUCTOR)
                    ? call.owner.equals(ENUM) || isMember(call.owner, enumName)
                    : call.name.equals("$values") || call.name.equals("enumEntries");
        }
        return !(code instanceof FieldInsnNode field) || isMember(field.owner, enumName);
    }

    /** Rewrites a class that {@link #belongsToProcess}. */
    void rewrite(ClassNode type) {
        String enumName = type.superName.equals(ENUM) ? type.name : type.superName;
        for (MethodNode constructor : List.copyOf(type.methods)) {
            if (constructor.name.equals(CONSTRUCTOR)) {
                MethodNode copy = new MethodNode(ACC_SYNTHETIC, CONSTRUCT, constructor.desc, null, null);
                constructor.accept(copy);
                copy.parameters = null;
                replaceInFrames(copy, value -> value == UNINITIALIZED_THIS ? type.name : value);
                callCopies(copy, enumName, INVOKESPECIAL);
                type.methods.add(copy);
            }
        }
        if (type.name.equals(enumName)) {
            rewriteInitializer(type);
        }
    }

    private void rewriteInitializer(ClassNode type) {
        MethodNode initializer = StaticFields.initializer(type);
        List<TypeInsnNode> allocations = allocations(type);
        replaceInFrames(initializer, value -> value instanceof LabelNode label
                && Code.instructionAt(label) instanceof TypeInsnNode created && allocations.contains(created)
                        ? created.desc
                        : value);
        callCopies(initializer, type.name, INVOKEVIRTUAL);
        MethodNode classList = new MethodNode(
                ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC, CLASSES, "()[Ljava/lang/Class;", null, null);
        classList.instructions.add(
                Code.of(new LdcInsnNode(allocations.size()), new TypeInsnNode(ANEWARRAY, "java/lang/Class")));
        for (int i = 0; i < allocations.size(); i++) {
            TypeInsnNode allocation = allocations.get(i);
            classList.instructions.add(Code.of(new InsnNode(DUP), new LdcInsnNode(i),
                    new LdcInsnNode(Type.getObjectType(allocation.desc)), new InsnNode(AASTORE)));
            initializer.instructions.insertBefore(allocation, Code.of(new LdcInsnNode(Type.getObjectType(type.name)),
                    new LdcInsnNode(i), Code.call(handlers.get(Handlers.Fixed.ENUM_CONSTANT))));
            allocation.setOpcode(CHECKCAST);
        }
        classList.instructions.add(new InsnNode(ARETURN));
        type.methods.add(classList);
    }

    /** Replaces a method's constructor calls with calls to the generated equivalents. */
    private void callCopies(MethodNode method, String enumName, int opcode) {
        for (AbstractInsnNode code : method.instructions.toArray()) {
            if (code instanceof MethodInsnNode call && call.name.equals(CONSTRUCTOR)) {
                if (call.owner.equals(ENUM)) {
                    method.instructions.set(call, Code.call(handlers.get(Handlers.Fixed.NAME_CONSTANT)));
                } else if (isMember(call.owner, enumName)) {
                    call.name = CONSTRUCT;
                    call.setOpcode(opcode);
                }
            }
        }
    }

    private static void replaceInFrames(MethodNode method, UnaryOperator<Object> replacement) {
        for (AbstractInsnNode code : method.instructions) {
            if (code instanceof FrameNode frame) {
                Stream.of(frame.local, frame.stack).filter(Objects::nonNull)
                        .forEach(values -> values.replaceAll(replacement));
            }
        }
    }
}
