package dev.heddle.jvm.rewriting;

import dev.heddle.harness.library.SpecialCase;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Gives each process its own values of a class's static fields.
 *
 * <p>The fields stay where they are, so that reflection and {@code VarHandle}s still find them. The class gets methods
 * that save and load all of them, and its initializer becomes an ordinary method. Each use of the class is preceded by
 * a call that loads the values of the running process, or runs the initializer for that process.
 */
public final class StaticFields implements Opcodes {
    /** The class's former initializer: {@code void ()}. */
    public static final String INITIALIZE = "heddle$initialize";
    /** Returns the values of all fields: {@code Object[] ()}. */
    public static final String SAVE = "heddle$save";
    /** Sets all fields: {@code void (Object[])}. */
    public static final String LOAD = "heddle$load";
    /** Returns true if all fields were declared final: {@code boolean ()}. */
    public static final String ARE_FINAL = "heddle$areFinal";

    private static final int GENERATED = ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC;
    private static final String INITIALIZER = "<clinit>";
    private static final List<Class<?>> BOXES = List.of(Void.class, Boolean.class, Character.class, Byte.class,
            Short.class, Integer.class, Float.class, Long.class, Double.class);

    private final Handlers handlers;
    private final Classes classes;
    private final EnumConstants enums;

    StaticFields(Handlers handlers, Classes classes, EnumConstants enums) {
        this.handlers = handlers;
        this.classes = classes;
        this.enums = enums;
    }

    /** Returns true if each process has its own copy of a class's static fields. */
    boolean arePerProcess(ClassNode type) {
        if (classes.scope(type.name).compareTo(Scope.LIBRARY) < 0
                && !SpecialCase.STATICS_OF_EACH_PROCESS.appliesTo(type.name)
                || initializer(type) == null && variables(type).isEmpty()) {
            return false;
        } else if ((type.access & ACC_ENUM) != 0) {
            return enums.belongsToProcess(type.name);
        } else if ((type.access & ACC_SYNTHETIC) != 0) {
            return enums.isSwitchTable(type.name);
        }
        // Before Java 8, an interface cannot have the methods that it would need.
        return !isInterface(type) || (type.version & 0xFFFF) >= V1_8;
    }

    private static boolean isInterface(ClassNode type) {
        return (type.access & ACC_INTERFACE) != 0;
    }

    static MethodNode initializer(ClassNode type) {
        return type.methods.stream().filter(method -> method.name.equals(INITIALIZER)).findFirst().orElse(null);
    }

    private static List<FieldNode> variables(ClassNode type) {
        return type.fields.stream().filter(StaticFields::isVariable).toList();
    }

    private static boolean isVariable(FieldNode field) {
        return Code.isStatic(field.access) && (field.value == null || (field.access & ACC_FINAL) == 0);
    }

    /**
     * Inserts a guard before each access to a static field that belongs to a process. The guard loads the values of the
     * running process.
     *
     * @param atEntry true to guard each class only once, at the beginning, which is enough unless the method waits
     */
    void guardAccesses(MethodNode method, boolean atEntry) {
        Set<String> guarded = new HashSet<>();
        LabelNode start = new LabelNode();
        method.instructions.insert(start);
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof FieldInsnNode access && isPerProcess(access)) {
                if (isInterface(classes.field(access).type())) {
                    method.instructions.insert(access, accessInInterface(access));
                    method.instructions.remove(access);
                } else if (!atEntry || guarded.add(access.owner)) {
                    method.instructions.insertBefore(atEntry ? start : access, guard(access.owner));
                }
            }
        }
    }

    private boolean isPerProcess(FieldInsnNode access) {
        Classes.Declared declared = classes.field(access);
        return declared != null && (declared.is(ACC_STATIC)
                ? isVariable(declared.field()) && arePerProcess(declared.type())
                : enums.belongsToProcess(declared.type().name));
    }

    /** Returns the replacement of an access to the field of an interface, which cannot be assigned twice. */
    private InsnList accessInInterface(FieldInsnNode access) {
        boolean reads = access.getOpcode() == GETSTATIC;
        InsnList code = reads ? Code.of() : box(access.desc);
        code.add(Code.of(new LdcInsnNode(Type.getObjectType(access.owner)), new LdcInsnNode(access.name), Code.call(
                handlers.get(reads ? Handlers.Fixed.READ_INTERFACE_FIELD : Handlers.Fixed.WRITE_INTERFACE_FIELD))));
        code.add(reads ? unbox(access.desc) : Code.of());
        return code;
    }

    private InsnList guard(String type) {
        return Code.of(new LdcInsnNode(Type.getObjectType(type)), Code.call(handlers.get(Handlers.Fixed.USE_STATICS)));
    }

    /** Rewrites a class whose static fields {@linkplain #arePerProcess belong to a process}. */
    void rewrite(ClassNode type) {
        MethodNode initializer = initializer(type);
        if (initializer == null) {
            add(type, INITIALIZE, "()V", Code.of(new InsnNode(RETURN)));
        } else {
            for (MethodNode method : type.methods) {
                boolean entry = Code.isStatic(method.access) || method.name.equals("<init>");
                if (entry && method != initializer && !method.name.equals(EnumConstants.CLASSES)
                        && method.instructions.size() > 0) {
                    method.instructions.insert(guard(type.name));
                }
            }
            initializer.name = INITIALIZE;
            initializer.access = GENERATED;
        }
        List<FieldNode> fields = isInterface(type) ? List.of() : variables(type);
        // Scala 2.12 does not declare the field of a singleton object as final.
        boolean allFinal = fields.stream()
                .allMatch(field -> (field.access & ACC_FINAL) != 0 || field.name.equals("MODULE$"))
                && ((type.access & ACC_ENUM) == 0 || enums.hasFinalFields(type));
        fields.forEach(field -> field.access &= ~ACC_FINAL);
        add(type, ARE_FINAL, "()Z", Code.of(new InsnNode(allFinal ? ICONST_1 : ICONST_0), new InsnNode(IRETURN)));
        add(type, SAVE, "()[Ljava/lang/Object;", save(type, fields));
        add(type, LOAD, "([Ljava/lang/Object;)V", load(type, fields));
    }

    private static void add(ClassNode type, String name, String descriptor, InsnList code) {
        MethodNode method = new MethodNode(GENERATED, name, descriptor, null, null);
        method.instructions = code;
        type.methods.add(method);
    }

    private static InsnList save(ClassNode type, List<FieldNode> fields) {
        InsnList code = Code.of(new LdcInsnNode(fields.size()), new TypeInsnNode(ANEWARRAY, "java/lang/Object"));
        for (int i = 0; i < fields.size(); i++) {
            FieldNode field = fields.get(i);
            code.add(Code.of(new InsnNode(DUP), new LdcInsnNode(i),
                    new FieldInsnNode(GETSTATIC, type.name, field.name, field.desc)));
            code.add(box(field.desc));
            code.add(new InsnNode(AASTORE));
        }
        code.add(new InsnNode(ARETURN));
        return code;
    }

    private static InsnList load(ClassNode type, List<FieldNode> fields) {
        InsnList code = new InsnList();
        for (int i = 0; i < fields.size(); i++) {
            FieldNode field = fields.get(i);
            code.add(Code.of(new VarInsnNode(ALOAD, 0), new LdcInsnNode(i), new InsnNode(AALOAD)));
            code.add(unbox(field.desc));
            code.add(new FieldInsnNode(PUTSTATIC, type.name, field.name, field.desc));
        }
        code.add(new InsnNode(RETURN));
        return code;
    }

    /** Returns the instructions that turn a value of a type into an object. */
    private static InsnList box(String descriptor) {
        Type value = Type.getType(descriptor);
        if (value.getSort() >= Type.ARRAY) {
            return Code.of();
        }
        Type box = Type.getType(BOXES.get(value.getSort()));
        return Code.of(
                new MethodInsnNode(INVOKESTATIC, box.getInternalName(), "valueOf",
                        Type.getMethodDescriptor(box, value)));
    }

    /** Returns the instructions that turn an object into a value of a type. */
    private static InsnList unbox(String descriptor) {
        Type value = Type.getType(descriptor);
        if (value.getSort() >= Type.ARRAY) {
            return Code.of(new TypeInsnNode(CHECKCAST, value.getInternalName()));
        }
        String box = Type.getInternalName(BOXES.get(value.getSort()));
        return Code.of(new TypeInsnNode(CHECKCAST, box),
                new MethodInsnNode(INVOKEVIRTUAL, box, value.getClassName() + "Value",
                        Type.getMethodDescriptor(value)));
    }
}
