package dev.heddle.jvm.rewriting;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.heddle.jvm.agent.Agent;
import dev.heddle.jvm.testing.RewritingLoader;
import dev.heddle.jvm.testing.Simulation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Classes that javac would not generate must be valid after rewriting, and still be simulated. */
class ClassRewriterTest implements Opcodes {
    private static final String NAME = "Generated";

    private final ClassRewriter rewriter =
            new ClassRewriter(Agent.HANDLERS, new Classes(name -> null, name -> Scope.LIBRARY));

    /** Returns a class with a static field {@code count}, and a method {@code static int run()} that ends with code. */
    private static byte[] generate(int version, int access, Consumer<MethodVisitor> code) {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(version, ACC_PUBLIC, NAME, null, "java/lang/Object", null);
        type.visitField(ACC_STATIC, "count", "I", null, null);
        MethodVisitor run = type.visitMethod(ACC_PUBLIC | ACC_STATIC | access, "run", "()I", null, null);
        code.accept(run);
        run.visitFieldInsn(GETSTATIC, NAME, "count", "I");
        run.visitInsn(IRETURN);
        run.visitMaxs(0, 0);
        return type.toByteArray();
    }

    private static void increment(MethodVisitor code) {
        code.visitFieldInsn(GETSTATIC, NAME, "count", "I");
        code.visitInsn(ICONST_1);
        code.visitInsn(IADD);
        code.visitFieldInsn(PUTSTATIC, NAME, "count", "I");
    }

    private static void sleep(MethodVisitor code) {
        code.visitLdcInsn(2_000L);
        code.visitMethodInsn(INVOKESTATIC, "java/lang/Thread", "sleep", "(J)V", false);
    }

    private static String transcriptOfTwoNodes(byte[] bytes) throws ReflectiveOperationException {
        return transcriptOfTwoNodes(Map.of(NAME, bytes));
    }

    private static String transcriptOfTwoNodes(Map<String, byte[]> classes) throws ReflectiveOperationException {
        Method run = new RewritingLoader(classes).loadClass(NAME).getMethod("run");
        return new Simulation(2, () -> Simulation.noteTime(run.invoke(null))).transcript();
    }

    @ParameterizedTest
    @ValueSource(ints = {V1_1, V1_4, V1_5, V1_6, V1_7, V17})
    void classesOfAllVersions(int version) throws ReflectiveOperationException {
        assertEquals("1 at 2s\n1 at 2s", transcriptOfTwoNodes(generate(version, ACC_SYNCHRONIZED, code -> {
            increment(code);
            sleep(code);
        })));
    }

    /** Netty 4.1 keeps its pool of buffers in such a field. */
    @ParameterizedTest
    @ValueSource(ints = {V1_6, V1_7, V17})
    void eachProcessHasItsOwnFieldOfAnInterface(int version) throws ReflectiveOperationException {
        String counter = "java/util/concurrent/atomic/AtomicInteger";
        ClassWriter holder = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        holder.visit(version, ACC_PUBLIC | ACC_INTERFACE | ACC_ABSTRACT, "Holder", null, "java/lang/Object", null);
        holder.visitField(ACC_PUBLIC | ACC_STATIC | ACC_FINAL, "COUNTER", "L" + counter + ";", null, null);
        MethodVisitor initializer = holder.visitMethod(ACC_STATIC, "<clinit>", "()V", null, null);
        initializer.visitTypeInsn(NEW, counter);
        initializer.visitInsn(DUP);
        initializer.visitMethodInsn(INVOKESPECIAL, counter, "<init>", "()V", false);
        initializer.visitFieldInsn(PUTSTATIC, "Holder", "COUNTER", "L" + counter + ";");
        initializer.visitInsn(RETURN);
        initializer.visitMaxs(0, 0);
        byte[] user = generate(version, 0, code -> {
            code.visitFieldInsn(GETSTATIC, "Holder", "COUNTER", "L" + counter + ";");
            code.visitMethodInsn(INVOKEVIRTUAL, counter, "incrementAndGet", "()I", false);
            code.visitFieldInsn(PUTSTATIC, NAME, "count", "I");
        });

        assertEquals("1 at 0s\n1 at 0s", transcriptOfTwoNodes(Map.of(NAME, user, "Holder", holder.toByteArray())));
    }

    @Test
    void aSubroutineOfAnOldCompiler() throws ReflectiveOperationException {
        assertEquals("1 at 0s\n1 at 0s", transcriptOfTwoNodes(generate(V1_2, 0, code -> {
            Label subroutine = new Label();
            Label end = new Label();
            code.visitJumpInsn(JSR, subroutine);
            code.visitJumpInsn(GOTO, end);
            code.visitLabel(subroutine);
            code.visitVarInsn(ASTORE, 0);
            increment(code);
            code.visitVarInsn(RET, 0);
            code.visitLabel(end);
        })));
    }

    @Test
    void aMethodThatIsTooLargeForPreemptionPoints() throws ReflectiveOperationException {
        assertEquals("2500 at 2s\n2500 at 2s", transcriptOfTwoNodes(generate(V17, 0, code -> {
            IntStream.range(0, 2_500).forEach(i -> increment(code));
            sleep(code);
        })));
    }

    /** Generated parsers and tables have such methods. */
    @Test
    void aMethodThatIsTooLargeToGuardEachAccess() throws ReflectiveOperationException {
        assertEquals("8000 at 0s\n8000 at 0s",
                transcriptOfTwoNodes(
                        generate(V17, 0, code -> IntStream.range(0, 8_000).forEach(i -> increment(code)))));
    }

    @Test
    void aClassThatIsNewerThanAsmKeepsItsVersion() {
        byte[] future = generate(99, 0, code -> {});
        assertArrayEquals(Arrays.copyOf(future, 8), Arrays.copyOf(rewriter.rewrite(future), 8));
    }

    @Test
    void bytesThatAreNoClass() {
        byte[] cutOff = Arrays.copyOf(generate(V17, 0, code -> {}), 40);
        assertThrows(IllegalArgumentException.class, () -> rewriter.rewrite(cutOff));
    }
}
