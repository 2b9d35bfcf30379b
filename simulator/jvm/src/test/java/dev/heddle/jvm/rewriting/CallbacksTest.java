package dev.heddle.jvm.rewriting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.jvm.agent.Agent;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

class CallbacksTest {

    /** A class of the application, for which Callable and Optional stand for the types of a library. */
    static final class CacheUser implements Callable<Object> {
        @Override
        public Object call() {
            return Objects.requireNonNullElseGet(Optional.empty().orElseGet(this::passedToLibrary), this::passedToJdk);
        }

        Object passedToLibrary() {
            return this;
        }

        Object passedToJdk() {
            return this;
        }
    }

    private static byte[] read(String name) {
        try (InputStream in = ClassLoader.getSystemResourceAsStream(name + ".class")) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void onlyResultsThatGoToALibraryGetAPlaceAtTheirReturn() {
        Classes classes =
                new Classes(CallbacksTest::read, name -> name.matches(".*/(Callable|Optional)") ? Scope.LIBRARY
                        : name.endsWith("CacheUser") ? Scope.APPLICATION : Scope.JDK);
        byte[] rewritten =
                new ClassRewriter(Agent.HANDLERS, classes).rewrite(read(Type.getInternalName(CacheUser.class)));
        assertEquals(List.of("call", "passedToLibrary"), Code.read(rewritten, 0).methods.stream()
                .filter(method -> Stream.of(method.instructions.toArray()).anyMatch(
                        instruction -> instruction instanceof MethodInsnNode call && call.name.equals("operation")))
                .map(method -> method.name).toList());
    }
}
