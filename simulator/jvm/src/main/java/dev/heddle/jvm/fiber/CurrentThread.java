package dev.heddle.jvm.fiber;

import dev.heddle.jvm.rewriting.Memory;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The choice of the object that {@link Thread#currentThread} returns. Source code cannot call the JDK's method for
 * that, so this class generates its caller:
 *
 * {@snippet :
 * package java.lang;
 *
 * final class HeddleCurrentThread implements BiFunction<Thread, Supplier<?>, Object> {
 *     &#64;ChangesCurrentThread &#64;DontInline &#64;Hidden
 *     public Object apply(Thread thread, Supplier<?> code) {
 *         Thread before = Thread.currentThread();
 *         before.setCurrentThread(thread);
 *         try { return code.get(); } finally { before.setCurrentThread(before); }
 *     }
 * }
 * }
 *
 * <p>The optimizing compiler takes the current thread for a constant unless a method has the first annotation, which it
 * heeds only in the JDK's own classes.
 */
public final class CurrentThread implements Opcodes {
    private static final String NAME = "java/lang/HeddleCurrentThread";
    private static final String THREAD = "java/lang/Thread";
    private static final String SUPPLIER = "java/util/function/Supplier";

    @SuppressWarnings("unchecked")
    private static final BiFunction<Thread, Supplier<?>, ?> SWITCH = (BiFunction<Thread, Supplier<?>, ?>) Memory.UNSAFE
            .allocateInstance(ThreadInternals.defineInJdk(NAME, CurrentThread::bytes));

    static {
        ThreadInternals.method("setCurrentThread", Thread.class);
    }

    private CurrentThread() {}

    /** Runs code on the caller's stack, with another current thread. That thread's id owns the monitors it enters. */
    @SuppressWarnings("unchecked")
    public static <T extends @Nullable Object> T callAs(Thread thread, Supplier<T> code) {
        return (T) SWITCH.apply(thread, code);
    }

    private static byte[] bytes() {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
        type.visit(V17, ACC_FINAL | ACC_SUPER, NAME, null, "java/lang/Object",
                new String[] {"java/util/function/BiFunction"});
        MethodVisitor code = type.visitMethod(ACC_PUBLIC, "apply",
                "(Ljava/lang/Object;Ljava/lang/Object;)Ljava/lang/Object;", null, null);
        for (String annotation : new String[] {"ChangesCurrentThread", "DontInline", "Hidden"}) {
            code.visitAnnotation("Ljdk/internal/vm/annotation/" + annotation + ";", true).visitEnd();
        }
        addBody(code);
        code.visitMaxs(0, 0);
        return type.toByteArray();
    }

    /** The local variables are the receiver, the thread, the code and the thread before. */
    private static void addBody(MethodVisitor code) {
        Label begin = new Label();
        Label end = new Label();
        Label handler = new Label();
        code.visitTryCatchBlock(begin, end, handler, null);
        code.visitMethodInsn(INVOKESTATIC, THREAD, "currentThread", "()L" + THREAD + ";", false);
        code.visitVarInsn(ASTORE, 3);
        addSwitchTo(code, 1);
        code.visitLabel(begin);
        code.visitVarInsn(ALOAD, 2);
        code.visitMethodInsn(INVOKEINTERFACE, SUPPLIER, "get", "()Ljava/lang/Object;", true);
        code.visitLabel(end);
        addSwitchTo(code, 3);
        code.visitInsn(ARETURN);
        code.visitLabel(handler);
        addSwitchTo(code, 3);
        code.visitInsn(ATHROW);
    }

    private static void addSwitchTo(MethodVisitor code, int variable) {
        code.visitVarInsn(ALOAD, 3);
        code.visitVarInsn(ALOAD, variable);
        code.visitTypeInsn(CHECKCAST, THREAD);
        code.visitMethodInsn(INVOKEVIRTUAL, THREAD, "setCurrentThread", "(L" + THREAD + ";)V", false);
    }
}
