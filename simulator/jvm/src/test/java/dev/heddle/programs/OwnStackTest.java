package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.heddle.jvm.testing.RewritingLoader;
import dev.heddle.jvm.testing.Rewritten;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Code that inspects its own stack sees the same frames with and without Heddle. */
class OwnStackTest {
    /** A program that records its stack in each kind of method that Heddle rewrites. */
    public static final class Inspector implements Supplier<String> {
        private static final List<Object> SEEN = new ArrayList<>();

        private static final class ByField {
            static final int VALUE = inspect();
        }

        private static final class ByMethod {
            static {
                inspect();
                SEEN.add(StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).getCallerClass());
            }

            static int value() {
                return 0;
            }
        }

        private enum Constant {
            ONLY;

            final int value = inspect();
        }

        @Override
        public String get() {
            SEEN.add(ByField.VALUE + ByMethod.value() + Constant.ONLY.value);
            return SEEN.toString();
        }

        private static int inspect() {
            StringWriter printed = new StringWriter();
            new Throwable().printStackTrace(new PrintWriter(printed));
            SEEN.add(upToGet(printed.toString().lines()));
            SEEN.add(upToGet(Stream.of(new Throwable().getStackTrace())));
            SEEN.add(upToGet(Stream.of(Thread.currentThread().getStackTrace()).skip(1)));
            SEEN.add(StackWalker.getInstance().walk(Inspector::upToGet));
            return 0;
        }

        private static List<String> upToGet(Stream<?> frames) {
            return frames.map(Object::toString).takeWhile(frame -> !frame.contains("Inspector.get(")).toList();
        }
    }

    @Test
    void initializersHaveTheirOriginalFrames() throws ReflectiveOperationException {
        Class<?> rewritten = new RewritingLoader(Map.of()).loadClass(Inspector.class.getName());
        assertEquals(new Inspector().get(),
                transcript(() -> note(((Supplier<?>) rewritten.getConstructor().newInstance()).get())));
    }

    @Test
    @ExtendWith(Rewritten.class)
    void theEngineIsNotOnTheStack() {
        String stack = transcript(() -> note(List.of(new Throwable().getStackTrace())));
        assertFalse(stack.matches(".*(dev.heddle.(jvm|harness)|org.junit).*"), stack);
    }
}
