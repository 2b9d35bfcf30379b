package dev.heddle.jvm.rewriting;

import java.util.BitSet;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** The transformation that marks the points at which a method may be waiting in a loop. */
final class PollingPoints implements Opcodes {

    private static final Set<String> POLLED =
            Set.of("java/util/Queue", "java/util/Deque", "java/util/Map", "java/lang/Thread");

    private final Handlers handlers;
    private final Classes classes;

    PollingPoints(Handlers handlers, Classes classes) {
        this.handlers = handlers;
        this.classes = classes;
    }

    /** Marks the end of each loop, and the operations through which a loop can observe another thread or the clock. */
    void mark(MethodNode method) {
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
        int location = method.name.hashCode();
        for (int i = 0; i < code.length; i++) {
            AbstractInsnNode instruction = code[i];
            if (showsProgress(instruction, pollingLoops.get(i))) {
                method.instructions.insertBefore(instruction, atLocation(Handlers.Fixed.PASS, location++));
            }
            if (loopEnds.get(i)) {
                method.instructions.insertBefore(instruction, Code.call(handlers.get(Handlers.Fixed.REPEAT)));
            } else if (polls.get(i)) {
                method.instructions.insertBefore(instruction, atLocation(Handlers.Fixed.POLL, location++));
            } else if (instruction instanceof MethodInsnNode call && call.name.equals("nanoTime")) {
                method.instructions.insertBefore(instruction, Code.call(handlers.get(Handlers.Fixed.TICK)));
            }
        }
    }

    private InsnList atLocation(Handlers.Fixed handler, int location) {
        return Code.of(new IntInsnNode(BIPUSH, (byte) location), Code.call(handlers.get(handler)));
    }

    private boolean showsProgress(AbstractInsnNode instruction, boolean inPollingLoop) {
        if (instruction.getOpcode() == PUTFIELD || instruction.getOpcode() == PUTSTATIC) {
            return inPollingLoop || classes.isVolatile((FieldInsnNode) instruction);
        }
        return inPollingLoop && (instruction.getOpcode() == GOTO || instruction.getOpcode() == IINC);
    }

    private boolean isPoll(AbstractInsnNode instruction) {
        if (instruction.getOpcode() == GETFIELD || instruction.getOpcode() == GETSTATIC) {
            return classes.isVolatile((FieldInsnNode) instruction);
        }
        return instruction.getOpcode() == MONITORENTER
                || (instruction instanceof MethodInsnNode call && Code.isVirtual(call)
                        && (PreemptionPoints.isConcurrent(classes.provider(call)) || POLLED.contains(call.owner)
                                || SyncOperation.isOrderedAccess(call)));
    }
}
