package dev.heddle.jvm.rewriting;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** The transformation that intercepts the calls and reads in a method, and makes its locks known to the simulation. */
final class CallSites implements Opcodes {
    static final String FORK_JOIN_WORKER = "java/util/concurrent/ForkJoinWorkerThread";
    /** The methods of {@code ForkJoinTask} that only ask for the current thread's pool. */
    private static final Set<String> POOL_QUERIES = Set.of("getPool", "inForkJoinPool");

    private final Handlers handlers;
    private final Classes classes;
    private final Function<Method, MethodInsnNode> calls;
    private final Set<String> matched = ConcurrentHashMap.newKeySet();

    /**
     * @param classes the classes under test, or null to rewrite the JDK
     * @param calls returns the instruction that calls a handler
     */
    CallSites(Handlers handlers, Classes classes, Function<Method, MethodInsnNode> calls) {
        this.handlers = handlers;
        this.classes = classes;
        this.calls = calls;
    }

    /** Returns the {@linkplain Interception#declaration declarations} that have matched so far. */
    Set<String> matched() {
        return matched;
    }

    void rewrite(ClassNode type, MethodNode method) {
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof MethodInsnNode call) {
                rewrite(type, method, call);
            } else if (instruction.getOpcode() == GETSTATIC && classes != null) {
                replaceRead(method, (FieldInsnNode) instruction);
            } else if (classes == null && guardsWorkQueue(method, instruction)) {
                method.instructions.set(instruction, calls.apply(handlers.get(Handlers.Fixed.HAS_WORK_QUEUE)));
            } else if (instruction.getOpcode() == MONITORENTER) {
                Handlers.Fixed enter =
                        JdkRewriter.isStream(type.name) ? Handlers.Fixed.ENTER_STREAM : Handlers.Fixed.ENTER_MONITOR;
                method.instructions.insertBefore(
                        instruction, Code.of(new InsnNode(DUP), calls.apply(handlers.get(enter))));
            }
        }
    }

    /** Returns true for a test after which the JDK may use the work queue of a thread. */
    private static boolean guardsWorkQueue(MethodNode method, AbstractInsnNode instruction) {
        return instruction.getOpcode() == INSTANCEOF && ((TypeInsnNode) instruction).desc.equals(FORK_JOIN_WORKER)
                && !POOL_QUERIES.contains(method.name);
    }

    private void rewrite(ClassNode type, MethodNode method, MethodInsnNode call) {
        if (call.getOpcode() == INVOKESPECIAL && call.owner.equals("java/lang/Object")
                && call.name.equals("hashCode")) {
            call.setOpcode(INVOKESTATIC);
            call.owner = "java/lang/System";
            call.name = "identityHashCode";
            call.desc = "(Ljava/lang/Object;)I";
        }
        if (classes == null && KeySites.hashesKey(type, method, call)) {
            method.instructions.insertBefore(
                    call, KeySites.before(type, call, calls.apply(handlers.get(Handlers.Fixed.HASHED_FOR))));
        }
        boolean constructs = call.name.equals("<init>");
        boolean callsSuper = call.getOpcode() == INVOKESPECIAL && !constructs && !call.owner.equals(type.name);
        if (callsSuper || handlers.named(call.name).isEmpty()) {
            return;
        }
        List<Type> values = Code.values(call.owner, call.desc, constructs || call.getOpcode() == INVOKESTATIC);
        Interception before = find(Interception.Kind.BEFORE_CALL, call.owner, call.name, values);
        if (before != null) {
            int copies = before.handler().getParameterCount();
            method.instructions.insertBefore(
                    call, Code.withCopies(method, values, copies, Code.of(calls.apply(before.handler()))));
        }
        Interception instead = findReplacement(call, values);
        // In the JDK, one overload of a method may call another. That call is kept, because a handler that makes the
        // original call would otherwise be called again.
        if (instead != null && !(classes == null && call.owner.equals(type.name) && method.name.equals(call.name))) {
            method.instructions.set(call, calls.apply(instead.handler()));
        }
    }

    /** Returns true if calls to this method are intercepted. */
    boolean intercepts(Handle method) {
        List<Type> values = Code.values(method.getOwner(), method.getDesc(),
                method.getTag() == H_INVOKESTATIC || method.getTag() == H_NEWINVOKESPECIAL);
        return find(Interception.Kind.CALL, method.getOwner(), method.getName(), values) != null
                || find(Interception.Kind.BEFORE_CALL, method.getOwner(), method.getName(), values) != null;
    }

    /** Returns the interception that replaces a call, or null. */
    private Interception findReplacement(MethodInsnNode call, List<Type> values) {
        Interception found = find(Interception.Kind.CALL, call.owner, call.name, values);
        if (found == null || call.getOpcode() != INVOKESTATIC) {
            return found;
        }
        // A static notifyAll(listener) takes the same values as Object's method, but only shares its name.
        if (found.owner().equals("java/lang/Object")) {
            return null;
        }
        boolean isDeclaredUnderTest =
                classes != null && classes.scope(classes.provider(call)).compareTo(Scope.LIBRARY) >= 0;
        return isDeclaredUnderTest ? null : found;
    }

    /** Returns the interception of a native JDK method, or null. */
    Interception findNative(String owner, String name, String descriptor, boolean isStatic) {
        for (Interception one : handlers.named(name)) {
            if (one.kind() == Interception.Kind.NATIVE && one.owner().equals(owner)
                    && one.returns(Type.getReturnType(descriptor))
                    && one.accepts(Code.values(owner, descriptor, isStatic))) {
                recordMatch(one);
                return one;
            }
        }
        return null;
    }

    /** Passes the value of a static field through its handler, if it has one. */
    void replaceRead(MethodNode method, FieldInsnNode read) {
        Type type = Type.getType(read.desc);
        Interception one = find(Interception.Kind.READ, read.owner, read.name, List.of(type));
        if (one != null) {
            InsnList code = Code.cast(one.handler(), type);
            code.insert(calls.apply(one.handler()));
            method.instructions.insert(read, code);
        }
    }

    /** Redirects an access to a per-process static JDK field; see {@link Intercept.Field}. */
    void divertField(MethodNode method, FieldInsnNode access) {
        for (Interception one : handlers.named(access.name)) {
            if (one.kind() == Interception.Kind.FIELD && one.owner().equals(access.owner)) {
                boolean reads = access.getOpcode() == GETSTATIC;
                InsnList code = Code.of(new LdcInsnNode(access.owner + "." + access.name),
                        calls.apply(reads ? one.handler() : one.guard()));
                code.add(Code.cast(one.handler(), Type.getType(access.desc)));
                if (reads) {
                    method.instructions.insert(access, code);
                } else {
                    code.insert(new FieldInsnNode(GETSTATIC, access.owner, access.name, access.desc));
                    method.instructions.insertBefore(access, code);
                }
                recordMatch(one);
            }
        }
    }

    private Interception find(Interception.Kind kind, String owner, String name, List<Type> values) {
        Intercept.Callers others = classes == null ? Intercept.Callers.CODE_UNDER_TEST : Intercept.Callers.JDK;
        for (Interception one : handlers.named(name)) {
            if (one.kind() == kind && one.callers() != others && one.accepts(values)
                    && (name.equals("<init>") ? owner.equals(one.owner()) : inherits(owner, one.owner()))) {
                recordMatch(one);
                return one;
            }
        }
        return null;
    }

    void recordMatch(Interception interception) {
        if (interception.required() != null) {
            matched.add(interception.declaration());
        }
    }

    private boolean inherits(String owner, String ancestor) {
        return classes == null
                ? owner.equals(ancestor) || ancestor.equals("java/lang/Object")
                : classes.inherits(owner, ancestor);
    }
}
