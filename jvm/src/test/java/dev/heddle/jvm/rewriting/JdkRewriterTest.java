package dev.heddle.jvm.rewriting;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.lang.AccessInstructions;
import dev.heddle.jvm.lang.ExplanationInstructions;
import dev.heddle.jvm.lang.Instructions;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A JDK that lacks an intercepted member is refused. These tests do not change the running JVM. */
class JdkRewriterTest {
    private static final List<Class<?>> INSTRUCTIONS =
            List.of(Instructions.class, AccessInstructions.class, ExplanationInstructions.class);

    static class Fits {
        @Intercept.Body({"java.lang.Math.oldName|java.lang.Math.random", "java.lang.Math.newer?"})
        public static double random() {
            return 0;
        }
    }

    static class LacksMethod {
        @Intercept.BeforeBody("java.lang.Math.oldName|java.lang.Math.newName")
        public static void before() {}
    }

    static class LacksParameter {
        @Intercept.BeforeBody("java.lang.Math.random")
        public static void before(int bound) {}
    }

    static class LacksField {
        @Intercept.Read("java.lang.Math.absent")
        public static int read(int real) {
            return real;
        }
    }

    static class LacksClass {
        @Intercept.BeforeBody("java.lang.Absent.run")
        public static void before() {}
    }

    /** Rewrites {@link Math} in a JVM that discards the result. */
    private static void install(Class<?> intercepting) throws UnmodifiableClassException {
        JdkRewriter rewriter = new JdkRewriter(new Handlers(INSTRUCTIONS, List.of(intercepting)));
        InvocationHandler jvm = (proxy, method, arguments) -> switch (method.getName()) {
            case "getAllLoadedClasses" -> new Class<?>[] {Object.class};
            case "isModifiableClass" -> true;
            case "retransformClasses" -> rewriter.transform(
                    null, "java/lang/Math", null, null, Math.class.getResourceAsStream("Math.class").readAllBytes());
            default -> null;
        };
        rewriter.rewriteLoadedClasses(
                (Instrumentation) Proxy.newProxyInstance(null, new Class<?>[] {Instrumentation.class}, jvm));
    }

    private static void assertLacks(String member, Class<?> intercepting) {
        assertEquals("Heddle does not support Java " + Runtime.version() + ", which has no " + member
                + "; use an older JDK (17 or later)",
                assertThrows(IllegalStateException.class, () -> install(intercepting)).getMessage());
    }

    @Test
    void aMissingMemberIsNamedInOneSentence() {
        assertLacks("java.lang.Math.oldName or java.lang.Math.newName", LacksMethod.class);
        assertLacks("java.lang.Math.random", LacksParameter.class);
        assertLacks("java.lang.Math.absent", LacksField.class);
        assertLacks("java.lang.Absent.run", LacksClass.class);
    }

    @Test
    void aClassThatCannotBeRewrittenLaterIsNamed() {
        JdkRewriter rewriter = new JdkRewriter(new Handlers(INSTRUCTIONS, List.of(Fits.class)));
        rewriter.requireAllRewritten();
        rewriter.transform(null, "java/util/concurrent/Phaser", null, null, new byte[] {1, 2, 3});
        String message = assertThrows(IllegalStateException.class, rewriter::requireAllRewritten).getMessage();
        assertTrue(message.startsWith("cannot rewrite the class java.util.concurrent.Phaser of Java "), message);
    }

    @Test
    void oneOfSeveralNamesIsEnoughAndAnOptionalMemberMayBeMissing() {
        assertDoesNotThrow(() -> install(Fits.class));
    }
}
