package dev.heddle.jvm.rewriting;

import dev.heddle.harness.support.library.SpecialCase;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The transformation that marks the points at which a method can be preempted: sends, each {@link
 * SyncOperation}, and accesses to files, fields, arrays, collections and other mutable objects.
 */
final class PreemptionPoints implements Opcodes {

    /** The types through which code uses collections, and other objects that are not thread-safe. */
    private static final Pattern MUTABLE = Pattern.compile("java/util/\\w*(Map|Set|List|Queue|Deque|Collection|Iterator"
            + "|Calendar)|java/lang/(Iterable|StringBuilder|Appendable)|java/text/\\w*Format|java/util/regex/Matcher"
            + "|java/security/MessageDigest|scala/collection/(mutable/.*|Iterator|Iterable\\w*|(Map|Set|Seq)(Ops)?)");
    /** Among the types with {@link SyncOperation}s, those that hold data. Explanations show the calls to them. */
    private static final Pattern HOLDS_DATA = Pattern.compile(
            "java/.*(Map|Set|SetView|List|Queue|Deque|Properties|Hashtable|Vector|Stack|Adder|Array|Handle|Updater)");
    /** The thread-safe methods that never wait, and so would let no other thread run without a preemption point. */
    private static final Pattern NON_BLOCKING = Pattern.compile(
            "java/util/concurrent/(atomic/|Concurrent|CopyOnWrite).*\\.\\w+|java/lang/Thread\\.(start|interrupt)");
    /** The JDK methods that iterate over a collection argument. */
    private static final Pattern TRAVERSING = Pattern.compile("java/util/\\w+\\.(<init>|copyOf|\\w+All)"
            + "|java/util/Collections\\.(sort|shuffle|max|min)|java/lang/String\\.(join|valueOf)");
    private static final Pattern COLLECTION =
            Pattern.compile("Ljava/(util/\\w*(Collection|List|Set|Map|Queue|Deque)|lang/Iterable);");
    /** The classes that hold a local {@code var} captured by a Scala function. */
    private static final Pattern CAPTURED_VARIABLE = Pattern.compile("scala/runtime/\\w+Ref");
    /** The constructors that truncate a file, and the other calls that read or change files. */
    private static final Pattern OPENS_FILE = Pattern.compile("java/io/File(OutputStream|Writer)\\.<init>");
    private static final Pattern USES_FILE = Pattern.compile("java/(nio/file/Files|nio/channels/FileChannel"
            + "|io/RandomAccessFile)\\..*|java/io/File(\\w+Stream|Reader|Writer)\\.(<init>|write|flush|close)"
            + "|java/io/File\\.(exists|isFile|isDirectory|length|delete|renameTo|createNewFile|mkdirs?|list\\w*)");
    private static final String BUILDER = "java/lang/StringBuilder";
    private static final Type OBJECT = Type.getType(Object.class);
    /** The stack types of the elements written by the instructions IASTORE through SASTORE. */
    private static final List<Type> ELEMENTS = List.of(Type.INT_TYPE, Type.LONG_TYPE, Type.FLOAT_TYPE, Type.DOUBLE_TYPE,
            OBJECT, Type.INT_TYPE, Type.INT_TYPE, Type.INT_TYPE);

    private final Handlers handlers;
    private final Classes classes;
    private final MethodNode method;
    private final String file;
    /** For each object whose constructor has not been called yet, true if a copy of it stays on the stack. */
    private final Deque<Boolean> allocations = new ArrayDeque<>();
    private String location;
    /**
     * True in a constructor that must not expose its object, because it has not yet called the superclass constructor.
     */
    private boolean beforeSuper;
    /** The number of string concatenations in progress. Their builders are not shared. */
    private int concatenations;
    /** True if the current source line uses an array that no other thread can change. */
    private boolean usesPrivateArray;

    PreemptionPoints(Handlers handlers, Classes classes, ClassNode type, MethodNode method) {
        this.handlers = handlers;
        this.classes = classes;
        this.method = method;
        file = (type.sourceFile != null ? type.sourceFile : type.name.substring(type.name.lastIndexOf('/') + 1))
                .replace(' ', '_');
        location = file + ":0";
        beforeSuper = method.name.equals("<init>");
    }

    /** Returns true for a method reference such as {@code list::add}, which needs its own source location. */
    static boolean isAccess(Handle target) {
        return target.getTag() != H_INVOKESTATIC && (MUTABLE.matcher(target.getOwner()).matches()
                || NON_BLOCKING.matcher(target.getOwner() + "." + target.getName()).matches());
    }

    static boolean isConcurrent(String owner) {
        return SpecialCase.CONCURRENT.appliesTo(owner) && !SpecialCase.TIME_VALUE.appliesTo(owner);
    }

    /**
     * Marks the preemption points and the creation of mutable objects. An initializer is never preempted.
     *
     * @param callback true if the method's result goes to a library. The library has no preemption points, so the
     *     return is the last point at which the result can become stale.
     */
    void mark(boolean callback) {
        AbstractInsnNode[] code = method.instructions.toArray();
        BitSet loops = new BitSet();
        for (int i = 0; i < code.length; i++) {
            if (code[i] instanceof JumpInsnNode jump) {
                loops.set(Math.min(i, method.instructions.indexOf(jump.label)), i);
            }
        }
        for (int i = 0; i < code.length; i++) {
            follow(code[i]);
            if (!method.name.equals("<clinit>")) {
                method.instructions.insertBefore(code[i], before(code[i], loops.get(i)));
            }
            if (callback && code[i].getOpcode() >= IRETURN && code[i].getOpcode() <= ARETURN) {
                method.instructions.insertBefore(code[i], call(Handlers.Fixed.OPERATION, flag(true)));
            }
            if (code[i] instanceof MethodInsnNode call && OPENS_FILE.matcher(call.owner + "." + call.name).matches()) {
                method.instructions.insert(call, call(Handlers.Fixed.OPERATION, flag(true)));
            }
            if (code[i] instanceof MethodInsnNode call && creates(call)) {
                method.instructions.insert(call, call(Handlers.Fixed.CREATED, new InsnNode(DUP)));
            }
        }
    }

    private void follow(AbstractInsnNode instruction) {
        if (instruction instanceof LineNumberNode line) {
            location = file + ":" + line.line;
            concatenations = 0;
            usesPrivateArray = false;
        }
        switch (instruction.getOpcode()) {
            case NEW -> allocations.push(Code.instructionAt(instruction.getNext()).getOpcode() == DUP);
            case NEWARRAY, ANEWARRAY -> usesPrivateArray = true;
            case GETSTATIC -> usesPrivateArray |= ((FieldInsnNode) instruction).name.startsWith("$SwitchMap");
            default -> {}
        }
    }

    /** Returns true if a call leaves a new mutable object on the stack. */
    private boolean creates(MethodInsnNode call) {
        if (call.owner.equals(BUILDER) && call.name.equals("toString")) {
            concatenations = Math.max(0, concatenations - 1);
        }
        if (!call.name.equals("<init>")) {
            return call.owner.matches("scala/collection/mutable/\\w+\\$") && call.name.matches("empty|apply")
                    && call.desc.endsWith(";");
        } else if (allocations.isEmpty()) {
            beforeSuper = false;
            return false;
        }
        int next = Code.instructionAt(call.getNext()).getOpcode();
        boolean concatenates =
                call.owner.equals(BUILDER) && !Set.of(ASTORE, PUTFIELD, PUTSTATIC, ARETURN).contains(next);
        concatenations += concatenates ? 1 : 0;
        return allocations.pop() && !concatenates && isMutable(call.owner);
    }

    /** Returns the code to insert before an instruction. */
    private InsnList before(AbstractInsnNode instruction, boolean inLoop) {
        if (instruction instanceof FieldInsnNode field) {
            return beforeField(field);
        } else if (instruction instanceof MethodInsnNode call) {
            InsnList code = TRAVERSING.matcher(call.owner + "." + call.name).matches()
                    ? beforeTraversal(call.name, call.desc)
                    : Code.of();
            code.add(beforeCall(call));
            return code;
        } else if (instruction instanceof InvokeDynamicInsnNode site && site.name.startsWith("makeConcat")) {
            return beforeTraversal(site.name, site.desc);
        } else if (instruction.getOpcode() == MONITORENTER) {
            return report(SyncOperation.LOCK);
        }
        Handlers.Fixed handler = inLoop ? Handlers.Fixed.ELEMENT_IN_LOOP : Handlers.Fixed.ELEMENT;
        return usesPrivateArray ? Code.of() : beforeElement(instruction.getOpcode(), handler);
    }

    private InsnList report(SyncOperation operation) {
        return operation.operands().isEmpty()
                ? call(Handlers.Fixed.OPERATION, flag(true))
                : operation.report(method, location, Code.call(handlers.get(Handlers.Fixed.SYNCHRONIZE)));
    }

    /** Returns an empty list unless the instruction reads or writes an array element. */
    private InsnList beforeElement(int opcode, Handlers.Fixed handler) {
        if (opcode >= IALOAD && opcode <= SALOAD) {
            return call(handler, new InsnNode(DUP2), flag(false));
        } else if (opcode >= IASTORE && opcode <= SASTORE) {
            return Code.withCopies(method, List.of(OBJECT, Type.INT_TYPE, ELEMENTS.get(opcode - IASTORE)), 2,
                    call(handler, flag(true)));
        }
        return Code.of();
    }

    private InsnList beforeField(FieldInsnNode instruction) {
        Classes.Declared field = classes.field(instruction);
        boolean mutable = field != null
                ? !field.is(ACC_FINAL | ACC_SYNTHETIC)
                : instruction.name.equals("elem") && CAPTURED_VARIABLE.matcher(instruction.owner).matches();
        if (!mutable || beforeSuper || instruction.name.equals("MODULE$")) {
            return Code.of();
        }
        int opcode = instruction.getOpcode();
        int flags = (opcode == PUTFIELD || opcode == PUTSTATIC ? Handlers.WRITES : 0)
                + (classes.isVolatile(instruction) ? Handlers.VOLATILE : 0);
        String name = (field != null ? field.type().name : instruction.owner) + "." + instruction.name;
        InsnList access = call(Handlers.Fixed.ACCESS, new LdcInsnNode(name), new InsnNode(ICONST_0 + flags));
        if (opcode == PUTFIELD) {
            return Code.withCopies(method, List.of(OBJECT, Type.getType(instruction.desc)), 1, access);
        }
        access.insert(new InsnNode(opcode == GETFIELD ? DUP : ACONST_NULL));
        return access;
    }

    private InsnList beforeCall(MethodInsnNode call) {
        if (USES_FILE.matcher(call.owner + "." + call.name).matches()) {
            return call(Handlers.Fixed.OPERATION, flag(true));
        } else if (call.owner.startsWith("[") || call.name.equals("<init>")
                || (call.owner.equals(BUILDER) && concatenations > 0)) {
            return Code.of();
        }
        SyncOperation operation = SyncOperation.of(call, classes.provider(call));
        if (operation != null) {
            InsnList code = report(operation);
            if (HOLDS_DATA.matcher(call.owner).matches() && !operation.variable().equals(Handlers.MONITOR)) {
                code.add(note(call));
            }
            return code;
        } else if (call.owner.matches("java/lang/(Inheritable)?ThreadLocal")) {
            return note(call);
        }
        Scope scope = classes.scope(call.owner);
        if (scope == Scope.FRAMEWORK) {
            // Send methods are void. A non-void method without parameters is a getter.
            boolean command = call.desc.endsWith(")V");
            return command || !call.desc.startsWith("()") ? call(Handlers.Fixed.OPERATION, flag(command)) : Code.of();
        }
        return Code.isVirtual(call) && (scope == Scope.LIBRARY || isMutable(call.owner))
                ? use(call.owner, call.name, Code.values(call.owner, call.desc, false))
                : Code.of();
    }

    /** Marks the first argument that may be a collection. */
    private InsnList beforeTraversal(String name, String descriptor) {
        List<Type> arguments = List.of(Type.getArgumentTypes(descriptor));
        for (int i = 0; i < arguments.size(); i++) {
            Type type = arguments.get(i);
            if (COLLECTION.matcher(type.getDescriptor()).matches() || (name.equals("valueOf") && type.equals(OBJECT))) {
                return use(type.getInternalName(), name.matches("sort|shuffle") ? name : Handlers.READS_ALL,
                        arguments.subList(i, arguments.size()));
            }
        }
        return Code.of();
    }

    /** Returns true for the {@link #MUTABLE} types, and for the application's subclasses of them. */
    private boolean isMutable(String name) {
        ClassNode own = classes.scope(name) == Scope.APPLICATION ? classes.outline(name) : null;
        return own != null ? isMutable(own.superName) : MUTABLE.matcher(name).matches() && !name.endsWith("$");
    }

    /**
     * Returns the code that reports a call to a mutable object.
     *
     * @param values the types on the stack, beginning with the object that is used
     */
    private InsnList use(String owner, String name, List<Type> values) {
        return withReceiverAndKey(values, call(Handlers.Fixed.USE, new LdcInsnNode(owner), new LdcInsnNode(name)));
    }

    private InsnList note(MethodInsnNode call) {
        return !Code.isVirtual(call) ? Code.of() : withReceiverAndKey(Code.values(call.owner, call.desc, false),
                call(Handlers.Fixed.NOTE_CALL, new LdcInsnNode(call.name)));
    }

    /** Passes a handler the receiver of a call, and its first argument if that is an object, or else null. */
    private InsnList withReceiverAndKey(List<Type> values, InsnList handler) {
        boolean hasKey = values.size() > 1 && values.get(1).getSort() == Type.OBJECT;
        if (!hasKey) {
            handler.insert(new InsnNode(ACONST_NULL));
        }
        return Code.withCopies(method, values, hasKey ? 2 : 1, handler);
    }

    private static InsnNode flag(boolean value) {
        return new InsnNode(value ? ICONST_1 : ICONST_0);
    }

    /** Returns the call to a handler, whose last argument is the current source location. */
    private InsnList call(Handlers.Fixed handler, AbstractInsnNode... arguments) {
        InsnList code = Code.of(arguments);
        code.add(Code.of(new LdcInsnNode(location), Code.call(handlers.get(handler))));
        return code;
    }
}
