package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.jvm.testing.Rewritten;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The classes under test look like those of an ordinary classpath. */
@ExtendWith(Rewritten.class)
class ClassPathViewTest {

    @SuppressWarnings("serial")
    static final class Counter implements Serializable {
        static int total = 1;

        synchronized void add() {
            total++;
        }
    }

    @Test
    void aNewLoaderFindsTheClassesOfTheApplication() {
        assertEquals("true true dev/heddle/programs/", transcript(() -> {
            try (URLClassLoader created = new URLClassLoader(new URL[0]);
                    URLClassLoader ofFactory = URLClassLoader.newInstance(new URL[0])) {
                note((created.loadClass(Counter.class.getName()) == Counter.class) + " "
                        + (ofFactory.getParent() == Counter.class.getClassLoader()) + " "
                        + System.getProperty("java.class.path"));
            }
        }));
    }

    @Test
    void rewritingKeepsTheSerialVersion() throws ClassNotFoundException {
        Class<?> original = Counter.class.getClassLoader().getParent().loadClass(Counter.class.getName());

        assertEquals(String.valueOf(ObjectStreamClass.lookup(original).getSerialVersionUID()),
                transcript(() -> note(ObjectStreamClass.lookup(Counter.class).getSerialVersionUID())));
    }

    @Test
    void methodsAreListedInAFixedOrder() {
        List<String> names = Stream.of(ThreadTest.class.getDeclaredMethods()).map(Method::getName).toList();

        assertEquals(names.stream().sorted().toList(), names);
    }
}
