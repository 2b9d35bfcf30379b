package dev.heddle.jvm.fiber;

import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The generator of a subclass of the JDK's internal {@code Continuation}, which source code cannot name:
 *
 * {@snippet :
 * package java.lang;
 *
 * final class HeddleContinuation extends Continuation {
 *     Object fiber;
 *
 *     HeddleContinuation(ContinuationScope scope, Runnable code) { super(scope, code); }
 *     protected void onPinned(Pinned reason) {}
 *     static ContinuationScope newScope(String name) { return new ContinuationScope(name); }
 * }
 * }
 */
final class ContinuationClass implements Opcodes {
    private static final String NAME = "java/lang/HeddleContinuation";
    private static final String CONTINUATION = "jdk/internal/vm/Continuation";
    private static final String SCOPE = "jdk/internal/vm/ContinuationScope";

    private ContinuationClass() {}

    static Class<?> define() {
        return ThreadInternals.defineInJdk(NAME, ContinuationClass::bytes);
    }

    private static byte[] bytes() {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(V17, ACC_FINAL | ACC_SUPER, NAME, null, CONTINUATION, null);
        type.visitField(0, "fiber", "Ljava/lang/Object;", null, null);
        addConstructor(type);
        end(type.visitMethod(ACC_PROTECTED, "onPinned", "(L" + CONTINUATION + "$Pinned;)V", null, null), RETURN);
        addNewScope(type);
        return type.toByteArray();
    }

    private static void addConstructor(ClassWriter type) {
        String descriptor = "(L" + SCOPE + ";Ljava/lang/Runnable;)V";
        MethodVisitor code = type.visitMethod(0, "<init>", descriptor, null, null);
        code.visitVarInsn(ALOAD, 0);
        code.visitVarInsn(ALOAD, 1);
        code.visitVarInsn(ALOAD, 2);
        code.visitMethodInsn(INVOKESPECIAL, CONTINUATION, "<init>", descriptor, false);
        end(code, RETURN);
    }

    private static void addNewScope(ClassWriter type) {
        MethodVisitor code =
                type.visitMethod(ACC_STATIC, "newScope", "(Ljava/lang/String;)L" + SCOPE + ";", null, null);
        code.visitTypeInsn(NEW, SCOPE);
        code.visitInsn(DUP);
        code.visitVarInsn(ALOAD, 0);
        code.visitMethodInsn(INVOKESPECIAL, SCOPE, "<init>", "(Ljava/lang/String;)V", false);
        end(code, ARETURN);
    }

    private static void end(MethodVisitor code, int returnOpcode) {
        code.visitInsn(returnOpcode);
        code.visitMaxs(0, 0);
        code.visitEnd();
    }
}
