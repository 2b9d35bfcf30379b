package dev.heddle.jvm.rewriting;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The transformation that marks the loops without a counter, an iterator or any other local variable that one iteration
 * assigns for the next, such as {@code while (!done())}. A variable that only holds the latest value of a field is no
 * such state.
 */
final class StatelessLoops implements Opcodes {
    private final MethodNode method;
    private final AbstractInsnNode[] code;
    private final List<Edge> edges = new ArrayList<>();
    /** The index of each loop's last instruction, by the index of its first. */
    private final SortedMap<Integer, Integer> loops = new TreeMap<>();

    private record Edge(int from, int to) {}

    /** Finds the loops in a method's original code. */
    StatelessLoops(MethodNode method) {
        this.method = method;
        code = method.instructions.toArray();
        for (int i = 0; i < code.length; i++) {
            for (LabelNode label : targets(code[i])) {
                int target = method.instructions.indexOf(label);
                edges.add(new Edge(i, target));
                if (target < i) {
                    loops.put(target, i);
                }
            }
        }
        method.tryCatchBlocks.forEach(block -> edges.add(
                new Edge(method.instructions.indexOf(block.start), method.instructions.indexOf(block.handler))));
        loops.entrySet().removeIf(
                loop -> !isStateless(loop.getKey(), loop.getValue()) || !canMark(loop.getKey(), loop.getValue()));
    }

    /** Inserts one call on entry to each loop, and another on the jumps back to its start. */
    void mark(Handlers handlers) {
        loops.forEach((first, last) -> {
            FrameNode frame = frameAt(first);
            LabelNode again = new LabelNode();
            LabelNode body = new LabelNode();
            method.instructions.insert(frame, Code.of(
                    Code.call(handlers.get(Handlers.Fixed.ENTER_LOOP)), new JumpInsnNode(GOTO, body),
                    again, copy(frame), Code.call(handlers.get(Handlers.Fixed.ITERATE)),
                    body, copy(frame), new InsnNode(NOP)));
            for (int i = first; i <= last; i++) {
                if (code[i] instanceof JumpInsnNode jump && jump.label == code[first]) {
                    jump.label = again;
                }
            }
        });
    }

    private static FrameNode copy(FrameNode frame) {
        return new FrameNode(F_NEW, frame.local.size(), frame.local.toArray(), 0, new Object[0]);
    }

    private static List<LabelNode> targets(AbstractInsnNode instruction) {
        if (instruction instanceof TableSwitchInsnNode table) {
            return Stream.concat(table.labels.stream(), Stream.of(table.dflt)).toList();
        } else if (instruction instanceof LookupSwitchInsnNode lookup) {
            return Stream.concat(lookup.labels.stream(), Stream.of(lookup.dflt)).toList();
        }
        return instruction instanceof JumpInsnNode jump ? List.of(jump.label) : List.of();
    }

    /** Returns the frame at a label, or null in a class without frames. */
    private FrameNode frameAt(int label) {
        int next = label + 1;
        while (code[next] instanceof LineNumberNode) {
            next++;
        }
        return code[next] instanceof FrameNode frame ? frame : null;
    }

    private boolean isStateless(int first, int last) {
        FrameNode frame = frameAt(first);
        if (frame == null || !frame.stack.isEmpty()) {
            return false;
        }
        boolean usesIterator = Code.instructionAt(code[first]).getNext() instanceof MethodInsnNode condition
                && condition.name.equals("hasNext");
        if (usesIterator) {
            return false;
        }
        BitSet defined = new BitSet();
        int slot = 0;
        for (Object type : frame.local) {
            defined.set(slot, !TOP.equals(type));
            slot += LONG.equals(type) || DOUBLE.equals(type) ? 2 : 1;
        }
        BitSet assigned = new BitSet();
        List<VarInsnNode> stores = new ArrayList<>();
        for (int i = first; i < last; i++) {
            if (code[i] instanceof IincInsnNode increment && defined.get(increment.var)) {
                return false;
            } else if (code[i] instanceof VarInsnNode store && store.getOpcode() >= ISTORE) {
                assigned.set(store.var);
                stores.add(store);
            }
        }
        // A variable with several sources is state, as in a state machine that assigns enum constants.
        Map<Integer, String> sources = new HashMap<>();
        return stores.stream().filter(store -> defined.get(store.var)).allMatch(store -> {
            String source = sourceOf(store, assigned);
            return source != null && source.equals(sources.computeIfAbsent(store.var, any -> source));
        });
    }

    /**
     * Returns the access path of the field or atomic that a store copies. Returns null if there is none, or if the path
     * starts at an assigned variable.
     */
    private static String sourceOf(VarInsnNode store, BitSet assigned) {
        String path = "";
        AbstractInsnNode source = store.getPrevious();
        while (source.getOpcode() == GETFIELD || source.getOpcode() == CHECKCAST || source.getOpcode() == DUP
                || source.getOpcode() == DUP2 || (source instanceof MethodInsnNode call && readsAtomic(call))) {
            if (source instanceof FieldInsnNode field) {
                path = "." + field.name + path;
            }
            source = source.getPrevious();
        }
        if (source instanceof FieldInsnNode field && field.getOpcode() == GETSTATIC) {
            return field.owner + "." + field.name + path;
        }
        return source instanceof VarInsnNode load && load.getOpcode() == ALOAD && !assigned.get(load.var)
                ? load.var + path
                : null;
    }

    private static boolean readsAtomic(MethodInsnNode call) {
        return call.owner.startsWith("java/util/concurrent/atomic/") && (call.name + call.desc).startsWith("get()");
    }

    /** Returns false if the code has a second entry, or if a frame uses its first label to identify a new object. */
    private boolean canMark(int first, int last) {
        return edges.stream()
                .noneMatch(edge -> edge.to > first && edge.to <= last && (edge.from < first || edge.from > last))
                && Stream.of(code).noneMatch(node -> node instanceof FrameNode frame
                        && (frame.stack.contains(code[first]) || frame.local.contains(code[first])));
    }
}
