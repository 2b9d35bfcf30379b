package dev.heddle.jvm.rewriting;

import java.util.List;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * An instruction through which threads communicate without a data race, such as a lock or an atomic update.
 *
 * @param operands the types on top of the stack, beginning with the affected object; empty if that is unknown
 * @param variable the affected part of the object
 * @param writes false if the operation certainly leaves the object unchanged
 */
record SyncOperation(List<Type> operands, String variable, boolean writes) implements Opcodes {
    static final SyncOperation LOCK = new SyncOperation(List.of(Type.getType(Object.class)), Handlers.MONITOR, true);

    private static final String THREAD = "java/lang/Thread";
    private static final Pattern OF_MONITOR = Pattern.compile("wait\\((JI?)?\\)V|notify(All)?\\(\\)V");
    private static final Pattern OF_THREAD = Pattern.compile(
            "start|join|interrupt|interrupted|isInterrupted|isAlive|getState|activeCount|enumerate");
    /** The thread-safe classes outside of {@code java.util.concurrent}. */
    private static final Pattern SYNCHRONIZED = Pattern.compile("java/lang/StringBuffer|java/io/Piped\\w+"
            + "|java/util/(Properties|Hashtable|Dictionary|Vector|Stack|Enumeration|Observable|Timer|TimerTask)");
    /** The methods of {@code VarHandle} and {@code Unsafe} that access memory. */
    private static final Pattern OF_MEMORY = Pattern.compile("(get(?!Class)|set|put|compareAnd|weakCompareAnd).*");

    /**
     * Returns the operation that a call performs, or null.
     *
     * @param owner the class that provides the method
     */
    static SyncOperation of(MethodInsnNode call, String owner) {
        boolean isStatic = call.getOpcode() == INVOKESTATIC;
        List<Type> arguments = List.of(Type.getArgumentTypes(call.desc));
        List<Type> all = isStatic ? List.of() : Code.values(owner, call.desc, false);
        boolean takesObject = !arguments.isEmpty() && arguments.get(0).getSort() >= Type.ARRAY;
        boolean writes = !Handlers.onlyReads(call.name);
        if (call.name.equals("<init>")) {
            return null;
        } else if (!isStatic && OF_MONITOR.matcher(call.name + call.desc).matches()) {
            return new SyncOperation(all, Handlers.MONITOR, true);
        } else if (owner.equals(THREAD)) {
            return OF_THREAD.matcher(call.name).matches() ? new SyncOperation(all, THREAD, writes) : null;
        } else if (accessesMemory(owner)) {
            boolean hasHolder = takesObject && arguments.size() > valueCount(call.name);
            return !isStatic && OF_MEMORY.matcher(call.name).matches()
                    ? new SyncOperation(hasHolder ? arguments : all, Handlers.ANY_FIELD, writes)
                    : null;
        } else if (!PreemptionPoints.isConcurrent(owner) && !SYNCHRONIZED.matcher(owner).matches()) {
            return null;
        } else if (owner.endsWith("FieldUpdater") && !isStatic && takesObject) {
            return new SyncOperation(arguments, Handlers.ANY_FIELD, writes);
        }
        return call.name.equals("unpark") && takesObject
                ? new SyncOperation(arguments, THREAD, true)
                : new SyncOperation(all, owner, writes);
    }

    static boolean accessesMemory(String owner) {
        return owner.equals("java/lang/invoke/VarHandle") || owner.endsWith("/misc/Unsafe");
    }

    /** Returns the number of values that an access takes after its coordinates. A static field has no coordinates. */
    private static int valueCount(String method) {
        return method.startsWith("compare") || method.startsWith("weak") ? 2 : Handlers.onlyReads(method) ? 0 : 1;
    }

    /** Returns the code that passes the object, the variable, {@link #writes} and the location to a handler. */
    InsnList report(MethodNode method, String location, MethodInsnNode handler) {
        InsnList code = Code.of(new LdcInsnNode(variable), new InsnNode(writes ? ICONST_1 : ICONST_0),
                new LdcInsnNode(location), handler);
        if (operands.isEmpty()) {
            code.insert(new InsnNode(ACONST_NULL));
            return code;
        }
        return Code.withCopies(method, operands, 1, code);
    }
}
