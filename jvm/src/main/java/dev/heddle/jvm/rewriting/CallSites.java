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
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Intercepts the calls in a method, and makes its locks known to the simulation. */
final class CallSites implements Opcodes {
    private final Handlers handlers;
    private final Classes classes;
    private final Function<Method, MethodInsnNode> calls;
    private final Set<String> matched = ConcurrentHashMap.newKeySet();

    /**
     * @param classes null in the JDK
     * @param calls returns the instruction that calls a handler
     */
    CallSites(Handlers handlers, Classes classes, Function<Method, MethodInsnNode> calls) {
        this.handlers = handlers;
        this.classes = classes;
        this.calls = calls;
    }

    /** Returns the {@linkplain Interception#required declarations} that have matched so far. */
    Set<String> matched() {
        return matched;
    }

    void rewrite(ClassNode type, MethodNode method) {
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof MethodInsnNode call) {
                rewrite(type, method, call);
            } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
                for (int i = 0; i < lambda.bsmArgs.length; i++) {
                    lambda.bsmArgs[i] = lambda.bsmArgs[i] instanceof Handle handle ? replaced(handle)
                            : lambda.bsmArgs[i];
                }
            } else if (instruction.getOpcode() == MONITORENTER) {
                method.instructions.insertBefore(instruction,
                        Code.of(new InsnNode(DUP), calls.apply(handlers.get(Handlers.Fixed.ENTER_MONITOR))));
            }
        }
    }

    private void rewrite(ClassNode type, MethodNode method, MethodInsnNode call) {
        if (call.getOpcode() == INVOKESPECIAL && call.owner.equals("java/lang/Object")
                && call.name.equals("hashCode")) {
            call.setOpcode(INVOKESTATIC);
            call.owner = "java/lang/System";
            call.name = "identityHashCode";
            call.desc = "(Ljava/lang/Object;)I";
        }
        boolean callsSuper = call.getOpcode() == INVOKESPECIAL && !call.owner.equals(type.name);
        if (callsSuper || handlers.named(call.name).isEmpty()) {
            return;
        }
        List<Type> values = Code.values(call.owner, call.desc, call.getOpcode() == INVOKESTATIC);
        Interception before = find(Interception.Kind.BEFORE_CALL, call.owner, call.name, values);
        if (before != null) {
            int copies = before.handler().getParameterCount();
            InsnList handle = Code.of(calls.apply(before.handler()));
            method.instructions.insertBefore(
                    call, copies == 0 ? handle : Code.withCopies(method, values, copies, handle));
        }
        Interception instead = find(Interception.Kind.CALL, call.owner, call.name, values);
        // The handlers make the original calls, which may be implemented by calling each other.
        if (instead != null && !(classes == null && call.owner.equals(type.name) && method.name.equals(call.name))) {
            method.instructions.set(call, calls.apply(instead.handler()));
        }
    }

    /** Returns the replacement of a method reference such as {@code System::nanoTime}, which is no call. */
    private Handle replaced(Handle handle) {
        if (handle.getTag() < H_INVOKEVIRTUAL || handlers.named(handle.getName()).isEmpty()) {
            return handle;
        }
        Interception instead = find(Interception.Kind.CALL, handle.getOwner(), handle.getName(),
                Code.values(handle.getOwner(), handle.getDesc(), handle.getTag() == H_INVOKESTATIC));
        if (instead == null) {
            return handle;
        }
        MethodInsnNode call = calls.apply(instead.handler());
        return new Handle(H_INVOKESTATIC, call.owner, call.name, call.desc, false);
    }

    private Interception find(Interception.Kind kind, String owner, String name, List<Type> values) {
        Intercept.Callers others = classes == null ? Intercept.Callers.CODE_UNDER_TEST : Intercept.Callers.JDK;
        for (Interception one : handlers.named(name)) {
            if (one.kind() == kind && one.callers() != others && one.accepts(values) && inherits(owner, one.owner())) {
                matches(one);
                return one;
            }
        }
        return null;
    }

    void matches(Interception interception) {
        if (interception.required() != null) {
            matched.add(interception.required());
        }
    }

    private boolean inherits(String owner, String ancestor) {
        return classes == null
                ? owner.equals(ancestor) || ancestor.equals("java/lang/Object")
                : classes.inherits(owner, ancestor);
    }
}
