package dev.heddle.jvm.rewriting;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.AnalyzerAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The transformation that guards the JDK's calls to its native methods; see {@link Intercept.Native}. A call
 * {@code m(x)} becomes {@code guard(x) ? handler(x) : m(x)}.
 */
final class NativeCalls implements PartialClass.Rewriting, Opcodes {
    private final CallSites callSites;

    NativeCalls(CallSites callSites) {
        this.callSites = callSites;
    }

    /** Guards the calls in a method, whose frames must be expanded. */
    @Override
    public void rewrite(ClassNode type, MethodNode method) {
        // Records that this JDK has the method, whose callers may be loaded much later.
        callSites.findNative(type.name, method.name, method.desc, Code.isStatic(method.access));
        if (Stream.of(method.instructions.toArray()).anyMatch(instruction -> interception(instruction) != null)) {
            guard(type, method);
        }
    }

    private Interception interception(AbstractInsnNode instruction) {
        return instruction instanceof MethodInsnNode call
                ? callSites.findNative(call.owner, call.name, call.desc, call.getOpcode() == INVOKESTATIC)
                : null;
    }

    private void guard(ClassNode type, MethodNode method) {
        FrameTracker frames = new FrameTracker(type, method);
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            Interception one = interception(instruction);
            InsnList before = one == null ? null : frames.current();
            instruction.accept(frames);
            if (one != null) {
                LabelNode original = new LabelNode();
                LabelNode end = new LabelNode();
                InsnList code = branch(method, (MethodInsnNode) instruction, one, original);
                code.add(Code.of(new JumpInsnNode(GOTO, end), original));
                code.add(before);
                method.instructions.insertBefore(instruction, code);
                InsnList after = Code.of(end);
                after.add(frames.current());
                // The next instruction may have its own frame. The NOP keeps the two frames apart.
                after.add(new InsnNode(NOP));
                method.instructions.insert(instruction, after);
            }
        }
    }

    /** Returns the code that checks the guard, and then either jumps to {@code original} or calls the handler. */
    private static InsnList branch(MethodNode method, MethodInsnNode call, Interception one, LabelNode original) {
        List<Type> values = Code.values(call.owner, call.desc, call.getOpcode() == INVOKESTATIC);
        int reply = method.maxLocals + values.stream().mapToInt(Type::getSize).sum();
        InsnList code = Code.withCopies(method, values, one.guard().getParameterCount(),
                Code.of(Forwarding.callThroughBridge(one.guard()), new VarInsnNode(ISTORE, reply)));
        code.add(Code.of(new VarInsnNode(ILOAD, reply), new JumpInsnNode(IFEQ, original)));
        for (int i = values.size() - 1; i >= one.handler().getParameterCount(); i--) {
            code.add(new InsnNode(values.get(i).getSize() == 1 ? POP : POP2));
        }
        code.add(Forwarding.callThroughBridge(one.handler()));
        code.add(Code.cast(one.handler(), Type.getReturnType(call.desc)));
        return code;
    }

    /** A visitor that tracks the types of the local variables and of the stack through a method. */
    private static final class FrameTracker extends AnalyzerAdapter {
        private final Map<Label, LabelNode> nodes = new HashMap<>();

        FrameTracker(ClassNode type, MethodNode method) {
            super(ASM9, type.name, method.access, method.name, method.desc, null);
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                if (instruction.getOpcode() == NEW) {
                    // A frame identifies an uninitialized object by the label of its allocation.
                    method.instructions.insertBefore(instruction, new LabelNode());
                }
            }
            for (AbstractInsnNode instruction : method.instructions) {
                if (instruction instanceof LabelNode label) {
                    nodes.put(label.getLabel(), label);
                }
            }
        }

        /** Returns the frame, or nothing if the JVM has dropped the frames of the class because it trusts the class. */
        InsnList current() {
            if (locals == null) {
                return Code.of();
            }
            Object[] localTypes = compact(locals);
            Object[] stackTypes = compact(stack);
            return Code.of(new FrameNode(F_NEW, localTypes.length, localTypes, stackTypes.length, stackTypes));
        }

        /** Returns the types with one entry per value instead of one per slot. */
        private Object[] compact(List<Object> slots) {
            List<Object> types = new ArrayList<>();
            for (int i = 0; i < slots.size(); i += slots.get(i) == LONG || slots.get(i) == DOUBLE ? 2 : 1) {
                types.add(slots.get(i) instanceof Label label ? nodes.get(label) : slots.get(i));
            }
            return types.toArray();
        }
    }
}
