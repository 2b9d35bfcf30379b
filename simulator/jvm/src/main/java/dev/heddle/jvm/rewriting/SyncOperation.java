package dev.heddle.jvm.rewriting;

import dev.heddle.harness.world.thread.Site;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldInsnNode;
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
    private static final Set<String> OF_MONITOR =
            Set.of("wait()V", "wait(J)V", "wait(JI)V", "notify()V", "notifyAll()V");
    private static final Pattern OF_THREAD = Pattern.compile(
            "start|join|interrupt|interrupted|isInterrupted|isAlive|getState|activeCount|enumerate");
    /** The thread-safe classes outside of {@code java.util.concurrent}. */
    private static final Pattern SYNCHRONIZED = Pattern.compile("java/lang/StringBuffer|java/io/Piped\\w+"
            + "|java/util/(Properties|Hashtable|Dictionary|Vector|Stack|Enumeration|Observable|Timer|TimerTask)");
    /** The methods of {@code VarHandle} and {@code Unsafe} that access memory. */
    private static final Pattern OF_MEMORY = Pattern.compile("(get(?!Class)|set|put|compareAnd|weakCompareAnd).*");
    private static final Pattern ORDERED = Pattern.compile("And|Volatile|Ordered|Acquire|Release|Opaque");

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
        } else if (!isStatic && OF_MONITOR.contains(call.name + call.desc)) {
            return new SyncOperation(all, Handlers.MONITOR, true);
        } else if (owner.equals(THREAD)) {
            return OF_THREAD.matcher(call.name).matches() ? new SyncOperation(all, THREAD, writes) : null;
        } else if (accessesMemory(owner)) {
            if (isStatic || !OF_MEMORY.matcher(call.name).matches()) {
                return null;
            }
            boolean hasHolder = takesObject && arguments.size() > valueCount(call.name);
            return new SyncOperation(hasHolder ? arguments : all, Site.ANY_FIELD, writes);
        } else if (!PreemptionPoints.isConcurrent(owner) && !SYNCHRONIZED.matcher(owner).matches()) {
            return null;
        } else if (owner.endsWith("FieldUpdater") && !isStatic && takesObject) {
            return new SyncOperation(arguments, Site.ANY_FIELD, writes);
        }
        return call.name.equals("unpark") && takesObject
                ? new SyncOperation(arguments, THREAD, true)
                : new SyncOperation(all, owner, writes);
    }

    /** Returns an access to a volatile field, which {@code owner} declares. */
    static SyncOperation of(FieldInsnNode access, String owner) {
        int opcode = access.getOpcode();
        List<Type> operands = List.of();
        if (opcode == GETFIELD) {
            operands = List.of(Type.getObjectType(owner));
        } else if (opcode == PUTFIELD) {
            operands = List.of(Type.getObjectType(owner), Type.getType(access.desc));
        }
        return new SyncOperation(operands, owner + "." + access.name, opcode == PUTFIELD || opcode == PUTSTATIC);
    }

    /** Returns the operation that a call performs if its receiver is thread-safe. */
    static SyncOperation onReceiver(MethodInsnNode call) {
        return new SyncOperation(Code.values(call.owner, call.desc, false), call.owner, !Handlers.onlyReads(call.name));
    }

    /** Returns true for an access through {@code VarHandle} or {@code Unsafe} that is meant for other threads. */
    static boolean isOrderedAccess(MethodInsnNode call) {
        return accessesMemory(call.owner) && ORDERED.matcher(call.name).find();
    }

    static boolean accessesMemory(String owner) {
        return owner.equals("java/lang/invoke/VarHandle") || owner.endsWith("/misc/Unsafe");
    }

    /** Returns the number of values that an access takes after its coordinates. A static field has no coordinates. */
    private static int valueCount(String method) {
        if (method.startsWith("compare") || method.startsWith("weak")) {
            return 2;
        }
        return Handlers.onlyReads(method) ? 0 : 1;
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
