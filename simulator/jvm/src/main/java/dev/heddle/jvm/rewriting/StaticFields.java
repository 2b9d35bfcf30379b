package dev.heddle.jvm.rewriting;

import dev.heddle.harness.support.library.SpecialCase;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The transformation that gives each process its own values of a class's variables: its static fields, and the fields
 * of an enum's constants.
 *
 * <p>Each variable gets a getter and a setter, which use the running process's cell, and all accesses become calls to
 * them. The class's initializer becomes an ordinary method, which runs when a process first uses the class.
 */
public final class StaticFields implements Opcodes {
    /** The name prefix of all methods that rewriting adds to a class. */
    public static final String GENERATED_PREFIX = "heddle$";
    /** The class's former initializer: {@code void ()}. */
    public static final String INITIALIZE = GENERATED_PREFIX + "initialize";
    /**
     * The name of the generated method {@code String ()} that returns "ACCESS KIND NAME;" for each variable. The kind
     * is the first letter of the variable's descriptor.
     */
    public static final String LAYOUT = GENERATED_PREFIX + "layout";
    /** The name prefixes of a variable's static accessors. The variable name follows. */
    public static final String GETTER = GENERATED_PREFIX + "get$";
    public static final String SETTER = GENERATED_PREFIX + "set$";

    private static final int GENERATED = ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC;
    private static final int VISIBILITY = ACC_PUBLIC | ACC_PROTECTED | ACC_PRIVATE;
    private static final Map<Integer, Integer> HANDLE_KINDS =
            Map.of(GETSTATIC, H_GETSTATIC, PUTSTATIC, H_PUTSTATIC, GETFIELD, H_GETFIELD, PUTFIELD, H_PUTFIELD);
    private static final String INITIALIZER = "<clinit>";
    /** The number of characters guaranteed to fit in one class file constant. */
    private static final int CONSTANT_LENGTH = 20_000;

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
        if ((classes.scope(type.name).compareTo(Scope.LIBRARY) < 0
                && !SpecialCase.STATICS_OF_EACH_PROCESS.appliesTo(type.name))
                || (initializer(type) == null && type.fields.stream().noneMatch(field -> isVariable(type, field)))) {
            return false;
        } else if ((type.access & ACC_ENUM) != 0) {
            return enums.belongsToProcess(type.name);
        } else if (isCompilerTable(type)) {
            return enums.isSwitchTable(type.name);
        }
        return !isInterface(type) || Code.hasFrames(type);
    }

    /**
     * Returns true for a class in which a compiler keeps constants, as for a switch. The synthetic flag alone does not
     * show that, because frameworks such as Quarkus set it on all classes that they generate.
     */
    private static boolean isCompilerTable(ClassNode type) {
        return (type.access & ACC_SYNTHETIC) != 0
                && type.methods.stream().allMatch(method -> method.name.equals(INITIALIZER));
    }

    /** Lets a pre-Java 8 interface have static methods. The newer class file version needs stack map frames. */
    static void allowAccessors(ClassNode type) {
        if (isInterface(type) && (type.version & 0xFFFF) < V1_8) {
            type.version = V1_8;
        }
    }

    private static boolean isInterface(ClassNode type) {
        return (type.access & ACC_INTERFACE) != 0;
    }

    static MethodNode initializer(ClassNode type) {
        return type.methods.stream().filter(method -> method.name.equals(INITIALIZER)).findFirst().orElse(null);
    }

    public static boolean isAccessor(String methodName) {
        return methodName.startsWith(GETTER) || methodName.startsWith(SETTER);
    }

    /** Returns the variables of a class. Fields added by the weaver are excluded. */
    private List<FieldNode> variables(ClassNode type) {
        ClassNode original = Objects.requireNonNullElse(classes.outline(type.name), type);
        return original.fields.stream().filter(field -> isVariable(original, field)).toList();
    }

    private boolean isVariable(ClassNode type, FieldNode field) {
        return Code.isStatic(field.access)
                ? field.value == null || (field.access & ACC_FINAL) == 0
                : enums.belongsToProcess(type.name);
    }

    /** Replaces a method's variable accesses with calls, and initializes the classes whose native methods it calls. */
    void divertAccesses(ClassNode type, MethodNode method) {
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            Classes.Declared declared = variableOf(instruction);
            if (declared != null) {
                method.instructions.insert(instruction, divert(type, (FieldInsnNode) instruction, declared));
                method.instructions.remove(instruction);
            } else if (instruction instanceof MethodInsnNode call && isNativeEntry(call)) {
                method.instructions.insertBefore(call, initialize(call.owner));
            }
        }
    }

    /** Returns true for a call to a static native method, which has no body that could initialize its class. */
    private boolean isNativeEntry(MethodInsnNode call) {
        if (call.getOpcode() != INVOKESTATIC || classes.scope(call.owner).compareTo(Scope.LIBRARY) < 0) {
            return false;
        }
        ClassNode owner = classes.outline(call.owner);
        return owner != null && owner.methods.stream().anyMatch(
                method -> (method.access & ACC_NATIVE) != 0 && method.name.equals(call.name)) && arePerProcess(owner);
    }

    private InsnList initialize(String type) {
        return Code.of(new LdcInsnNode(Type.getObjectType(type)), Code.call(handlers.get(Handlers.Fixed.USE_STATICS)));
    }

    /** Returns the variable that an instruction accesses, or null. */
    private Classes.Declared variableOf(AbstractInsnNode instruction) {
        Classes.Declared declared = instruction instanceof FieldInsnNode access ? classes.field(access) : null;
        return declared != null && isVariable(declared.type(), declared.field()) && arePerProcess(declared.type())
                ? declared
                : null;
    }

    /**
     * Replaces a method's variable accesses with dynamic calls. This is for the classes of another loader, which may
     * turn out to have its own copy of a variable's class.
     */
    void linkAccesses(ClassNode type, MethodNode method) {
        if ((type.version & 0xFFFF) < V1_7) {
            // Older class files cannot have dynamic calls.
            return;
        }
        MethodInsnNode link = Forwarding.callThroughBridge(handlers.get(Handlers.Fixed.LINK_FIELD));
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof FieldInsnNode access && !access.owner.equals(type.name)
                    && variableOf(access) != null) {
                int kind = HANDLE_KINDS.get(access.getOpcode());
                Classes.Declared declared = variableOf(access);
                method.instructions.set(access, new InvokeDynamicInsnNode("access",
                        descriptor(declared.type(), declared.field(), kind == H_GETSTATIC || kind == H_GETFIELD),
                        new Handle(H_INVOKESTATIC, link.owner, link.name, link.desc, false),
                        new Handle(kind, access.owner, access.name, access.desc, false)));
            }
        }
    }

    private InsnList divert(ClassNode caller, FieldInsnNode access, Classes.Declared declared) {
        boolean ofInterface = isInterface(declared.type());
        if (ofInterface && (!access.owner.equals(declared.type().name) || (caller.version & 0xFFFF) < V1_8)) {
            // The static methods of an interface are not inherited, and a class from before Java 8 cannot call them.
            InsnList code = Code.of(new LdcInsnNode(Type.getObjectType(access.owner)), new LdcInsnNode(access.name),
                    Code.call(handlers.get(Handlers.Fixed.INTERFACE_CELL)));
            code.add(read(Type.getType(access.desc)));
            return code;
        }
        boolean reads = access.getOpcode() == GETSTATIC || access.getOpcode() == GETFIELD;
        return Code.of(new MethodInsnNode(INVOKESTATIC, access.owner, (reads ? GETTER : SETTER) + access.name,
                descriptor(declared.type(), declared.field(), reads), ofInterface));
    }

    private static String descriptor(ClassNode type, FieldNode field, boolean ofGetter) {
        String receiver = Code.isStatic(field.access) ? "" : "L" + type.name + ";";
        return "(" + receiver + (ofGetter ? ")" + field.desc : field.desc + ")V");
    }

    /** Rewrites a class whose static fields {@linkplain #arePerProcess belong to a process}. */
    void rewrite(ClassNode type) {
        MethodNode initializer = initializer(type);
        if (initializer == null) {
            initializer = add(type, GENERATED, INITIALIZE, "()V", Code.of(new InsnNode(RETURN)));
        } else {
            initializeAtEntries(type);
            initializer.name = INITIALIZE;
            initializer.access = GENERATED;
        }
        List<FieldNode> variables = variables(type);
        // A constant has the fields of its enum, followed by those of its own body.
        int ofConstant = enums.belongsToProcess(type.superName) ? countOfConstant(type.superName) : 0;
        int ofClass = 0;
        for (FieldNode field : variables) {
            if (Code.isStatic(field.access)) {
                addAccessors(type, field, ofClass);
                ofClass++;
            } else {
                addAccessors(type, field, ofConstant);
                ofConstant++;
            }
            if (field.value != null && Code.isStatic(field.access)) {
                initializer.instructions.insert(Code.of(new LdcInsnNode(field.value), new MethodInsnNode(
                        INVOKESTATIC, type.name, SETTER + field.name, descriptor(type, field, false))));
            }
        }
        // The weaver's fields are still assigned directly, by a method that is no longer the initializer.
        type.fields.stream().filter(field -> field.name.startsWith("ajc$") && !isInterface(type))
                .forEach(field -> field.access &= ~ACC_FINAL);
        add(type, GENERATED, LAYOUT, "()Ljava/lang/String;", layout(variables));
    }

    private int countOfConstant(String enumName) {
        return (int) classes.outline(enumName).fields.stream().filter(field -> !Code.isStatic(field.access)).count();
    }

    /** Makes the constructors and static methods of a class initialize it for the running process. */
    private void initializeAtEntries(ClassNode type) {
        for (MethodNode method : type.methods) {
            boolean entry = Code.isStatic(method.access) || method.name.equals("<init>");
            if (entry && !method.name.equals(INITIALIZER) && !method.name.equals(EnumConstants.CLASSES)
                    && method.instructions.size() > 0) {
                method.instructions.insert(initialize(type.name));
            }
        }
    }

    private void addAccessors(ClassNode type, FieldNode field, int index) {
        boolean isStatic = Code.isStatic(field.access);
        Supplier<InsnList> cell = () -> Code.of(
                isStatic ? new LdcInsnNode(Type.getObjectType(type.name)) : new VarInsnNode(ALOAD, 0),
                new LdcInsnNode(index),
                Code.call(handlers.get(isStatic ? Handlers.Fixed.STATIC_CELL : Handlers.Fixed.CONSTANT_CELL)));
        Type value = Type.getType(field.desc);
        int access = (field.access & VISIBILITY) | ACC_STATIC | ACC_SYNTHETIC;

        InsnList getter = cell.get();
        getter.add(read(value));
        getter.add(new InsnNode(value.getOpcode(IRETURN)));
        add(type, access, GETTER + field.name, descriptor(type, field, true), getter);

        InsnList setter = cell.get();
        setter.add(element(value));
        setter.add(Code.of(new VarInsnNode(value.getOpcode(ILOAD), isStatic ? 0 : 1),
                new InsnNode(value.getOpcode(IASTORE)), new InsnNode(RETURN)));
        add(type, access, SETTER + field.name, descriptor(type, field, false), setter);
    }

    /** Returns the instructions that load a field's value from its per-process cell. */
    private static InsnList read(Type value) {
        InsnList code = element(value);
        code.add(new InsnNode(value.getOpcode(IALOAD)));
        if (value.getSort() >= Type.ARRAY) {
            code.add(new TypeInsnNode(CHECKCAST, value.getInternalName()));
        }
        return code;
    }

    /** Returns the instructions that push the array and index of a field's per-process cell. */
    private static InsnList element(Type value) {
        String element = value.getSort() >= Type.ARRAY ? "Ljava/lang/Object;" : value.getDescriptor();
        return Code.of(new TypeInsnNode(CHECKCAST, "[" + element), new InsnNode(ICONST_0));
    }

    private static InsnList layout(List<FieldNode> variables) {
        String text = variables.stream().map(field -> field.access + " " + field.desc.charAt(0) + " " + field.name)
                .collect(Collectors.joining(";"));
        InsnList code = Code.of(new LdcInsnNode(""));
        for (int start = 0; start < text.length(); start += CONSTANT_LENGTH) {
            code.add(Code.of(new LdcInsnNode(text.substring(start, Math.min(text.length(), start + CONSTANT_LENGTH))),
                    new MethodInsnNode(
                            INVOKEVIRTUAL, "java/lang/String", "concat", "(Ljava/lang/String;)Ljava/lang/String;")));
        }
        code.add(new InsnNode(ARETURN));
        return code;
    }

    private static MethodNode add(ClassNode type, int access, String name, String descriptor, InsnList code) {
        MethodNode method = new MethodNode(access, name, descriptor, null, null);
        method.instructions = code;
        type.methods.add(method);
        return method;
    }
}
