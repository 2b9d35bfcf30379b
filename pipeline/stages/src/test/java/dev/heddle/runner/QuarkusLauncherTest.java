package dev.heddle.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.loading.TargetClassPath;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A directory with the layout of a packaged Quarkus service. checks/newest-releases starts a real one. */
class QuarkusLauncherTest {
    private static final String LOADER = "io.quarkus.bootstrap.runner.RunnerClassLoader";
    private static final String LOADER_BODY = """
            public class RunnerClassLoader extends ClassLoader {
                private final java.net.URL own;
                public RunnerClassLoader(ClassLoader parent, java.net.URL own) { super(parent); this.own = own; }
                public Class<?> loadClass(String name, boolean resolve) { return Void.class; }
                protected java.util.Enumeration<java.net.URL> findResources(String name) {
                    return java.util.Collections.enumeration(java.util.List.of(own));
                }
            }""";

    @TempDir
    private Path root;
    private TargetClassPath classes;

    @BeforeEach
    void open() throws IOException {
        jar("quarkus-run.jar", LOADER, LOADER_BODY);
        jar("app/shop.jar", "io.quarkus.shop.Cart", "class Cart {}");
        jar("quarkus/transformed-bytecode.jar", "io.quarkus.shop.Cart", "class Cart { int transformed; }");
        jar("quarkus/generated-bytecode.jar", "io.quarkus.shop.Cart_Bean", "class Cart_Bean {}");
        jar("lib/main/core.jar", "io.quarkus.runtime.Core", "class Core {}");
        jar("lib/main/unused.jar", "io.quarkus.runtime.Unused", "class Unused {}");
        try (DataOutputStream index =
                new DataOutputStream(Files.newOutputStream(root.resolve("quarkus/quarkus-application.dat")))) {
            for (String jar : List.of("quarkus/transformed-bytecode.jar", "quarkus/generated-bytecode.jar",
                    "app/shop.jar", "lib/main/core.jar")) {
                index.writeUTF(jar);
                index.writeBoolean(false);
            }
        }
        classes = TargetClassPath.open(List.of(root.resolve("quarkus-run.jar")), getClass().getClassLoader());
    }

    @AfterEach
    void close() {
        classes.close();
    }

    @Test
    void aTransformedClassHidesItsOriginal() throws NoSuchFieldException {
        assertEquals(int.class, classes.load("io.quarkus.shop.Cart").getDeclaredField("transformed").getType());
    }

    @Test
    void aJarThatTheIndexLacksIsLeftOut() {
        assertNull(classes.loader().getResource("io/quarkus/runtime/Unused.class"));
    }

    @Test
    void onlyTheServicesOwnClassesAreTheApplication() {
        assertTrue(classes.isApplication("io.quarkus.shop.Cart"));
        assertFalse(classes.isApplication("io.quarkus.shop.Cart_Bean"));
        assertFalse(classes.isApplication("io.quarkus.runtime.Core"));
    }

    @Test
    void theLaunchersLoaderPrefersTheClassPath() throws Exception {
        String resource = "io/quarkus/runtime/Core.class";
        URL own = root.resolve("lib/../lib/main/core.jar").toUri().toURL();
        ClassLoader loader = (ClassLoader) classes.load(LOADER).getConstructor(ClassLoader.class, URL.class)
                .newInstance(classes.loader(), URI.create("jar:" + own + "!/" + resource).toURL());

        assertSame(classes.load("io.quarkus.runtime.Core"), loader.loadClass("io.quarkus.runtime.Core"));
        assertSame(Void.class, loader.loadClass("example.Provider"));
        assertEquals(1, Collections.list(loader.getResources(resource)).size());
    }

    @Test
    void theManifestOpensAPackage() {
        assertTrue(Object.class.getModule().isOpen("java.time.zone", classes.loader().getUnnamedModule()));
    }

    private void jar(String file, String className, String body) throws IOException {
        int dot = className.lastIndexOf('.');
        Path directory = Files.createTempDirectory(root, "classes");
        Path source = Files.writeString(directory.resolve(className.substring(dot + 1) + ".java"),
                "package " + className.substring(0, dot) + "; " + body);
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-d",
                directory.toString(), source.toString()));
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        if (className.equals(LOADER)) {
            manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, className);
            manifest.getMainAttributes().putValue("Add-Opens", "java.base/java.time.zone");
        }
        Files.createDirectories(root.resolve(file).getParent());
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(root.resolve(file)), manifest)) {
            String entry = className.replace('.', '/') + ".class";
            jar.putNextEntry(new JarEntry(entry));
            Files.copy(directory.resolve(entry), jar);
        }
    }
}
