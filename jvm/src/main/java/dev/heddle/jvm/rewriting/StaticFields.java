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

    private final Classes classes;
    private final Method use;

    StaticFields(Handlers handlers, Classes classes) {
        this.classes = classes;
        use = handlers.get(Handlers.Fixed.USE_STATICS);
    }

    /**
     * Returns true if each process has its own copy of a class's static fields. The constants of an enum have to stay
     * identical, and the fields of an interface cannot be assigned.
     */
    boolean arePerProcess(ClassNode type) {
        boolean eligible = classes.scope(type.name).compareTo(Scope.LIBRARY) >= 0
                || SpecialCase.STATICS_OF_EACH_PROCESS.appliesTo(type.name);
        return eligible && (type.access & (ACC_ENUM | ACC_INTERFACE | ACC_SYNTHETIC)) == 0
                && (initializer(type) != null || !variables(type).isEmpty());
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
        AbstractInsnNode first = method.instructions.getFirst();
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof FieldInsnNode access && isPerProcess(access)
                    && (!atEntry || guarded.add(access.owner))) {
                method.instructions.insertBefore(atEntry ? first : access, guard(access.owner));
            }
        }
    }

    private boolean isPerProcess(FieldInsnNode access) {
        boolean isStatic = access.getOpcode() == GETSTATIC || access.getOpcode() == PUTSTATIC;
        Classes.Declared declared = isStatic ? classes.field(access) : null;
        return declared != null && isVariable(declared.field()) && arePerProcess(declared.type());
    }

    private InsnList guard(String type) {
        return Code.of(new LdcInsnNode(Type.getObjectType(type)), Code.call(use));
    }

    /** Rewrites a class whose static fields {@linkplain #arePerProcess belong to a process}. */
    void rewrite(ClassNode type) {
        MethodNode initializer = initializer(type);
        if (initializer == null) {
            add(type, INITIALIZE, "()V", Code.of(new InsnNode(RETURN)));
        } else {
            for (MethodNode method : type.methods) {
                boolean entry = Code.isStatic(method.access) || method.name.equals("<init>");
                if (entry && method != initializer && method.instructions.size() > 0) {
                    method.instructions.insert(guard(type.name));
                }
            }
            initializer.name = INITIALIZE;
            initializer.access = GENERATED;
        }
        List<FieldNode> fields = variables(type);
        // Scala 2.12 does not declare the field of a singleton object as final.
        boolean allFinal = fields.stream()
                .allMatch(field -> (field.access & ACC_FINAL) != 0 || field.name.equals("MODULE$"));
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
            Type box = box(field);
            if (box != null) {
                code.add(new MethodInsnNode(INVOKESTATIC, box.getInternalName(), "valueOf",
                        Type.getMethodDescriptor(box, Type.getType(field.desc))));
            }
            code.add(new InsnNode(AASTORE));
        }
        code.add(new InsnNode(ARETURN));
        return code;
    }

    private static InsnList load(ClassNode type, List<FieldNode> fields) {
        InsnList code = new InsnList();
        for (int i = 0; i < fields.size(); i++) {
            FieldNode field = fields.get(i);
            Type value = Type.getType(field.desc);
            Type box = box(field);
            code.add(Code.of(new VarInsnNode(ALOAD, 0), new LdcInsnNode(i), new InsnNode(AALOAD),
                    new TypeInsnNode(CHECKCAST, (box == null ? value : box).getInternalName())));
            if (box != null) {
                code.add(new MethodInsnNode(INVOKEVIRTUAL, box.getInternalName(), value.getClassName() + "Value",
                        Type.getMethodDescriptor(value)));
            }
            code.add(new FieldInsnNode(PUTSTATIC, type.name, field.name, field.desc));
        }
        code.add(new InsnNode(RETURN));
        return code;
    }

    /** Returns the class that boxes a field's values, or null if they are references. */
    private static Type box(FieldNode field) {
        int sort = Type.getType(field.desc).getSort();
        return sort < Type.ARRAY ? Type.getType(BOXES.get(sort)) : null;
    }
}
