package dev.heddle.probe;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.JUnitException;
import org.opentest4j.TestAbortedException;

class ProbeTest {

    @Test
    void anEngineNeedsTheDependenciesOfThePlatform() {
        List<Class<?>> classes = Probe.frameworkClasses(FrameworkHook.PLATFORM_RUN, this, this);

        assertTrue(classes.containsAll(List.of(JUnitException.class, TestAbortedException.class)), classes.toString());
    }

    @Test
    void aFrameworkThatCannotBeHookedIsReported(@TempDir Path directory) throws Exception {
        List<ClassFileTransformer> added = new ArrayList<>();
        Path result = directory.resolve("launch");
        Probe.premain(result.toString(), (Instrumentation) Proxy.newProxyInstance(
                null, new Class<?>[] {Instrumentation.class},
                (jvm, method, arguments) -> added.add((ClassFileTransformer) arguments[0])));
        FrameworkHook hook = FrameworkHook.values()[0];

        added.get(0).transform(
                getClass().getClassLoader(), hook.owner, null, null, hook.descriptor.getBytes(StandardCharsets.UTF_8));

        String message = assertThrows(IOException.class, () -> TestLaunch.read(result)).getMessage();
        assertTrue(message.startsWith("Heddle cannot list the tests"), message);
    }
}
