package dev.heddle.jvm.rewriting;

import dev.heddle.harness.library.SpecialCase;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Marks the places at which a method can be preempted, and the places at which it may be waiting in a loop. */
final class PreemptionPoints implements Opcodes {
    private static final Pattern COLLECTION = Pattern.compile(
            "java/util/\\w*(Map|Set|List|Queue|Deque|Collection)|scala/collection/mutable/.*");
    /** The classes that hold a local {@code var} which a Scala function has captured. */
    private static final Pattern CAPTURED_VARIABLE = Pattern.compile("scala/runtime/\\w+Ref");
    private static final Set<String> POLLED =
            Set.of("java/util/Queue", "java/util/Deque", "java/util/Map", "java/lang/Thread");
    /** The types on the stack of the elements that the instructions from IASTORE to SASTORE write. */
    private static final List<Type> ELEMENTS = List.of(Type.INT_TYPE, Type.LONG_TYPE, Type.FLOAT_TYPE, Type.DOUBLE_TYPE,
            Type.getType(Object.class), Type.INT_TYPE, Type.INT_TYPE, Type.INT_TYPE);

    private final Handlers handlers;
    private final Classes classes;

    PreemptionPoints(Handlers handlers, Classes classes) {
        this.handlers = handlers;
        this.classes = classes;
    }

    /** Marks the end of each loop, and the operations by which a loop can notice another thread or the time. */
    void markLoops(MethodNode method) {
        AbstractInsnNode[] code = method.instructions.toArray();
        BitSet polls = new BitSet();
        BitSet loopEnds = new BitSet();
        BitSet pollingLoops = new BitSet();
        for (int i = 0; i < code.length; i++) {
            polls.set(i, isPoll(code[i]));
            int target = code[i] instanceof JumpInsnNode jump ? method.instructions.indexOf(jump.label) : i;
            loopEnds.set(i, target < i);
            if (target < i && polls.length() > target) {
                pollingLoops.set(target, i + 1);
            }
        }
        int place = method.name.hashCode();
        for (int i = 0; i < code.length; i++) {
            AbstractInsnNode instruction = code[i];
            if (showsProgress(instruction, pollingLoops.get(i))) {
                method.instructions.insertBefore(instruction, atPlace(Handlers.Fixed.PASS, place++));
            }
            if (loopEnds.get(i)) {
                method.instructions.insertBefore(instruction, Code.call(handlers.get(Handlers.Fixed.REPEAT)));
            } else if (polls.get(i)) {
                method.instructions.insertBefore(instruction, atPlace(Handlers.Fixed.POLL, place++));
            } else if (instruction instanceof MethodInsnNode call && call.name.equals("nanoTime")) {
                method.instructions.insertBefore(instruction, Code.call(handlers.get(Handlers.Fixed.TICK)));
            }
        }
    }

    private InsnList atPlace(Handlers.Fixed handler, int place) {
        return Code.of(new IntInsnNode(BIPUSH, (byte) place), Code.call(handlers.get(handler)));
    }

    private boolean showsProgress(AbstractInsnNode instruction, boolean inPollingLoop) {
        if (instruction.getOpcode() == PUTFIELD || instruction.getOpcode() == PUTSTATIC) {
            return inPollingLoop || isVolatile((FieldInsnNode) instruction);
        }
        return inPollingLoop && (instruction.getOpcode() == GOTO || instruction.getOpcode() == IINC);
    }

    private boolean isVolatile(FieldInsnNode access) {
        Classes.Declared field = classes.field(access);
        return field != null ? field.is(ACC_VOLATILE) : isCaptured(access) && access.owner.contains("Volatile");
    }

    private boolean isPoll(AbstractInsnNode instruction) {
        if (instruction.getOpcode() == GETFIELD || instruction.getOpcode() == GETSTATIC) {
            return isVolatile((FieldInsnNode) instruction);
        }
        return instruction.getOpcode() == MONITORENTER || instruction instanceof MethodInsnNode call && isVirtual(call)
                && (isConcurrent(call.owner) || POLLED.contains(call.owner));
    }

    /**
     * Marks locks, sends, operations of concurrent classes, and accesses to fields and collections. Marks accesses to
     * arrays only on lines such as {@code count[0]++}, so that loops over arrays keep their speed.
     */
    void markPreemptions(ClassNode type, MethodNode method) {
        String file = type.sourceFile != null ? type.sourceFile : type.name.substring(type.name.lastIndexOf('/') + 1);
        String place = file.replace(' ', '_') + ":0";
        boolean usesFirstElement = false;
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof LineNumberNode line) {
                place = file.replace(' ', '_') + ":" + line.line;
                usesFirstElement = false;
            } else if (instruction instanceof FieldInsnNode field) {
                method.instructions.insertBefore(instruction, before(method, field, place));
            } else if (instruction instanceof MethodInsnNode call && !call.name.equals("<init>")) {
                method.instructions.insertBefore(instruction, before(method, call, place));
            } else if (instruction.getOpcode() == MONITORENTER) {
                method.instructions.insertBefore(instruction, operation(true, place));
            } else if (instruction.getOpcode() == ICONST_0) {
                usesFirstElement |= mayLoadArray(instruction.getPrevious());
            } else if (usesFirstElement) {
                method.instructions.insertBefore(instruction, beforeElement(method, instruction.getOpcode(), place));
            }
        }
    }

    /** Returns true if an instruction loads a variable that may hold an array. A new array is not shared yet. */
    private static boolean mayLoadArray(AbstractInsnNode instruction) {
        return instruction instanceof FieldInsnNode field
                ? field.desc.startsWith("[")
                : instruction != null && instruction.getOpcode() == ALOAD;
    }

    /** Returns no code unless the instruction reads or writes an element of an array. */
    private InsnList beforeElement(MethodNode method, int opcode, String place) {
        Type array = Type.getType(Object.class);
        if (opcode >= IALOAD && opcode <= SALOAD) {
            return Code.withCopies(method, List.of(array, Type.INT_TYPE), 1,
                    access("[" + ELEMENTS.get(opcode - IALOAD), place));
        } else if (opcode >= IASTORE && opcode <= SASTORE) {
            Type element = ELEMENTS.get(opcode - IASTORE);
            return Code.withCopies(method, List.of(array, Type.INT_TYPE, element), 1, access("[" + element, place));
        }
        return Code.of();
    }

    private InsnList before(MethodNode method, FieldInsnNode instruction, String place) {
        Classes.Declared field = classes.field(instruction);
        boolean mutable = field != null ? !field.is(ACC_FINAL | ACC_SYNTHETIC) : isCaptured(instruction);
        // A constructor must not pass on its object before it has called the constructor of the superclass.
        if (!mutable || method.name.equals("<init>") || instruction.name.equals("MODULE$")) {
            return Code.of();
        }
        String declaringClass = field != null ? field.type().name : instruction.owner;
        InsnList access = access(declaringClass + "." + instruction.name, place);
        Type owner = Type.getObjectType(instruction.owner);
        return switch (instruction.getOpcode()) {
            case GETFIELD -> Code.withCopies(method, List.of(owner), 1, access);
            case PUTFIELD -> Code.withCopies(method, List.of(owner, Type.getType(instruction.desc)), 1, access);
            default -> {
                access.insert(new InsnNode(ACONST_NULL));
                yield access;
            }
        };
    }

    private InsnList before(MethodNode method, MethodInsnNode call, String place) {
        if (call.owner.startsWith("[")) {
            return Code.of();
        } else if (isConcurrent(call.owner)) {
            return operation(true, place);
        }
        Scope scope = classes.scope(call.owner);
        if (scope == Scope.FRAMEWORK) {
            // A send returns nothing. A method without parameters that returns something is a getter.
            boolean command = call.desc.endsWith(")V");
            return command || !call.desc.startsWith("()") ? operation(command, place) : Code.of();
        } else if (isVirtual(call) && (scope == Scope.LIBRARY || COLLECTION.matcher(call.owner).matches())) {
            return Code.withCopies(method, Code.values(call.owner, call.desc, false), 1, access(call.owner, place));
        }
        return Code.of();
    }

    private InsnList operation(boolean shared, String place) {
        return Code.of(new InsnNode(shared ? ICONST_1 : ICONST_0), new LdcInsnNode(place),
                Code.call(handlers.get(Handlers.Fixed.OPERATION)));
    }

    private InsnList access(String variable, String place) {
        return Code.of(
                new LdcInsnNode(variable), new LdcInsnNode(place), Code.call(handlers.get(Handlers.Fixed.ACCESS)));
    }

    private static boolean isCaptured(FieldInsnNode field) {
        return field.name.equals("elem") && CAPTURED_VARIABLE.matcher(field.owner).matches();
    }

    private static boolean isVirtual(MethodInsnNode call) {
        return call.getOpcode() == INVOKEVIRTUAL || call.getOpcode() == INVOKEINTERFACE;
    }

    private static boolean isConcurrent(String owner) {
        return SpecialCase.CONCURRENT.appliesTo(owner) && !SpecialCase.TIME_VALUE.appliesTo(owner);
    }
}
