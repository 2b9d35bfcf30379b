package dev.heddle.jvm.rewriting;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.agent.Agent;
import dev.heddle.jvm.lang.AccessInstructions;
import dev.heddle.jvm.lang.ExplanationInstructions;
import dev.heddle.jvm.lang.Instructions;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Type;

/** A JDK that lacks an intercepted member is refused. These tests do not change the running JVM. */
class JdkRewriterTest {
    private static final List<Class<?>> INSTRUCTIONS =
            List.of(Instructions.class, AccessInstructions.class, ExplanationInstructions.class);

    static class Fits {
        @Intercept.Body({"java.lang.Math.onMac|java.lang.Math.random", "java.lang.Math.onlyOnMac?"})
        public static double random() {
            return 0;
        }
    }

    static class LacksMethod {
        @Intercept.BeforeBody("java.lang.Math.onLinux|java.lang.Math.onMac")
        public static void before() {}
    }

    static class LacksParameter {
        @Intercept.BeforeBody("java.lang.Math.random")
        public static void before(int bound) {}
    }

    static class LacksOverload {
        @Intercept.BeforeBody("java.lang.Math.abs")
        public static void before(int value) {}

        @Intercept.BeforeBody("java.lang.Math.abs")
        public static void before(char value) {}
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
                + "; use JDK 25",
                assertThrows(IllegalStateException.class, () -> install(intercepting)).getMessage());
    }

    @Test
    void aMissingMemberIsNamedInOneSentence() {
        assertLacks("java.lang.Math.onLinux or java.lang.Math.onMac", LacksMethod.class);
        assertLacks("java.lang.Math.random", LacksParameter.class);
        assertLacks("java.lang.Math.absent", LacksField.class);
        assertLacks("java.lang.Absent.run", LacksClass.class);
    }

    @Test
    void eachHandlerOfAMemberMustMatch() {
        assertLacks("java.lang.Math.abs", LacksOverload.class);
    }

    @Test
    void onlyMembersThatDifferOnMacOsAreOptional() {
        assertEquals(List.of(), Agent.HANDLERS.all().stream()
                .filter(one -> one.declaration().contains("?") || one.declaration().contains("|"))
                .filter(one -> !one.owner().matches("sun/nio/(fs/(Linux|Bsd)\\w+|ch/FileDispatcherImpl)"))
                .map(Interception::declaration).toList());
    }

    /** The startup cannot check these interceptions, because they match only if the code under test uses the member. */
    @Test
    void eachMemberThatIsInterceptedInTheCodeUnderTestExists() throws ClassNotFoundException {
        for (Interception one : Agent.HANDLERS.all()) {
            if (one.callers() != Intercept.Callers.JDK) {
                assertTrue(valuesOfMembers(one).anyMatch(one::accepts), one.declaration());
            }
        }
    }

    /** Returns the values that a handler would get from each member with the intercepted name. */
    private static Stream<List<Type>> valuesOfMembers(Interception one) throws ClassNotFoundException {
        Class<?> owner = Class.forName(one.owner().replace('/', '.'), false, ClassLoader.getSystemClassLoader());
        if (one.kind() == Interception.Kind.READ) {
            return Stream.of(owner.getFields()).filter(field -> field.getName().equals(one.name()))
                    .map(field -> List.of(Type.getType(field.getType())));
        }
        if (one.name().equals("<init>")) {
            return Stream.of(owner.getDeclaredConstructors())
                    .map(constructor -> List.of(Type.getType(constructor).getArgumentTypes()));
        }
        return Stream.concat(Stream.of(owner.getMethods()), Stream.of(owner.getDeclaredMethods()))
                .filter(method -> method.getName().equals(one.name())).map(method -> Code.values(
                        one.owner(), Type.getMethodDescriptor(method), Code.isStatic(method.getModifiers())));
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
