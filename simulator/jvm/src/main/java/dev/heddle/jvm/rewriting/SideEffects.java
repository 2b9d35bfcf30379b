package dev.heddle.jvm.rewriting;

import dev.heddle.jvm.lines.BranchProbes;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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

/**
 * The transformation that marks the instructions which may change the heap. A call to uninstrumented code is assumed to
 * have side effects, unless it is known to be read-only.
 */
final class SideEffects implements Opcodes {
    private static final String COVERAGE = Type.getInternalName(BranchProbes.class);
    private static final Pattern STANDARD =
            Pattern.compile("java/(lang|time|util(/concurrent(/\\w+)?)?)/[\\w$]+|scala/concurrent/\\w+");
    private static final Pattern LOW_LEVEL = Pattern.compile("java/lang/invoke/VarHandle|sun/misc/Unsafe");
    private static final Pattern ORDERED_READ = Pattern.compile("get\\w*(Volatile|Acquire|Opaque)");
    /** The methods of the standard library that a loop can repeat without making progress. */
    private static final Pattern READ = Pattern.compile("get(Plain|Acquire|Opaque|Count|State|OrDefault|Reference)?"
            + "|is[A-Z]\\w*|contains\\w*|peek\\w*|size|length|sum|compare(To)?|equals|hashCode|valueOf|min|max"
            + "|(int|long|boolean)Value|requireNonNull|(read|write)Lock|currentThread|interrupted|yield"
            + "|onSpinWait|\\w+Fence|nanoTime|currentTimeMillis|now|to(Millis|Nanos)");
    /** The methods that change nothing if they return false or null. */
    private static final Pattern ATTEMPT =
            Pattern.compile("(weakC|c)ompareAndS\\w+|try(Lock|Acquire)|(offer|poll)(First|Last)?");

    private enum Effect {
        NONE, ORDERED_READ, IF_TRUE, IF_NOT_NULL, INDIRECT, CHANGE, CATCH
    }

    private final Classes classes;
    private final MethodNode method;
    private final Map<AbstractInsnNode, Effect> effects = new LinkedHashMap<>();

    /**
     * Finds the side effects in a method's original code. A single marker covers all side effects up to the next call
     * or jump target.
     */
    SideEffects(Classes classes, ClassNode type, MethodNode method) {
        this.classes = classes;
        this.method = method;
        boolean marked = false;
        for (AbstractInsnNode instruction : method.instructions) {
            boolean mayBeJumpTarget =
                    Code.hasFrames(type) ? instruction instanceof FrameNode : instruction instanceof LabelNode;
            if (mayBeJumpTarget) {
                marked = false;
            }
            Effect effect = marked ? Effect.NONE : effectOf(instruction);
            if (effect != Effect.NONE) {
                effects.put(instruction, effect);
                marked = effect == Effect.CHANGE;
            }
            // A callee may contain an idle loop, which the next side effect has to end.
            if (instruction instanceof MethodInsnNode call && !call.owner.startsWith("java/lang/String")) {
                marked = false;
            }
        }
        for (TryCatchBlockNode block : method.tryCatchBlocks) {
            AbstractInsnNode first = Code.instructionAt(block.handler);
            if (block.type != null && (first.getOpcode() == ASTORE || first.getOpcode() == POP)) {
                effects.put(first, Effect.CATCH);
            }
        }
    }

    void mark(Handlers handlers) {
        InsnList code = method.instructions;
        effects.forEach((instruction, effect) -> {
            if (effect == Effect.CHANGE) {
                code.insertBefore(instruction, Code.call(handlers.get(Handlers.Fixed.CHANGE)));
            } else if (effect == Effect.INDIRECT) {
                Method handler = handlers.get(Handlers.Fixed.INDIRECT_CALL);
                code.insertBefore(instruction, Code.of(new InsnNode(ICONST_0), Code.call(handler)));
                code.insert(instruction, Code.of(new InsnNode(ICONST_1), Code.call(handler)));
            } else if (effect == Effect.CATCH) {
                code.insertBefore(
                        instruction, Code.of(new InsnNode(DUP), Code.call(handlers.get(Handlers.Fixed.RECOVER))));
            } else {
                InsnList after = Code.of(new InsnNode(effect == Effect.ORDERED_READ ? ICONST_0 : DUP));
                if (effect == Effect.IF_NOT_NULL) {
                    after.add(
                            new MethodInsnNode(INVOKESTATIC, "java/util/Objects", "nonNull", "(Ljava/lang/Object;)Z"));
                }
                after.add(Code.call(handlers.get(Handlers.Fixed.ATTEMPTED)));
                code.insert(instruction, after);
            }
        });
    }

    private Effect effectOf(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            return call.owner.equals(COVERAGE) ? Effect.NONE : effectOf(call.owner, call);
        }
        int opcode = instruction.getOpcode();
        boolean stores = opcode == PUTFIELD || opcode == PUTSTATIC || (opcode >= IASTORE && opcode <= SASTORE);
        return stores || opcode == INVOKEDYNAMIC ? Effect.CHANGE : Effect.NONE;
    }

    private Effect effectOf(String owner, MethodInsnNode call) {
        boolean hasMarks = !owner.startsWith("[") && classes.scope(owner).compareTo(Scope.LIBRARY) >= 0;
        ClassNode type = hasMarks ? classes.outline(owner) : null;
        if (type == null) {
            return effectOfUnmarked(owner, call);
        }
        for (MethodNode declared : type.methods) {
            if (declared.name.equals(call.name) && declared.desc.equals(call.desc)) {
                if (call.getOpcode() == INVOKEINTERFACE) {
                    return Effect.INDIRECT;
                }
                return (declared.access & ACC_NATIVE) == 0 ? Effect.NONE : Effect.CHANGE;
            }
        }
        return effectOf(type.superName, call);
    }

    private Effect effectOfUnmarked(String owner, MethodInsnNode call) {
        boolean lowLevel = LOW_LEVEL.matcher(owner).matches();
        if (!lowLevel && !STANDARD.matcher(owner).matches()) {
            return owner.equals("java/util/function/BooleanSupplier") ? Effect.INDIRECT : Effect.CHANGE;
        } else if (ATTEMPT.matcher(call.name).matches()) {
            return effectOfAttempt(call);
        } else if (call.name.startsWith("getAnd")) {
            // A test-and-set lock stores the same constant each time.
            boolean idempotent = call.name.equals("getAndSet") && call.getPrevious().getOpcode() == ICONST_1;
            return idempotent ? Effect.ORDERED_READ : Effect.CHANGE;
        } else if (call.name.equals("lock") || call.name.equals("unlock")) {
            return calls("lock") && calls("unlock") ? Effect.NONE : Effect.CHANGE;
        } else if (lowLevel && ORDERED_READ.matcher(call.name).matches()) {
            return Effect.ORDERED_READ;
        }
        return READ.matcher(call.name).matches() ? Effect.NONE : Effect.CHANGE;
    }

    private static Effect effectOfAttempt(MethodInsnNode call) {
        if (call.desc.endsWith(")Z")) {
            return Effect.IF_TRUE;
        }
        boolean returnsObject = call.desc.endsWith(";");
        return returnsObject ? Effect.IF_NOT_NULL : Effect.CHANGE;
    }

    private boolean calls(String name) {
        return Stream.of(method.instructions.toArray())
                .anyMatch(instruction -> instruction instanceof MethodInsnNode call && call.name.equals(name));
    }
}
