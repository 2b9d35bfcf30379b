package dev.heddle.loading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import aj.org.objectweb.asm.ClassWriter;
import aj.org.objectweb.asm.Opcodes;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class ClassPathTest {

    @TempDir
    Path directory;

    @Test
    void aLongClassPathKeepsItsOrderInASplitPackage() throws IOException {
        List<Path> paths = new ArrayList<>();
        for (int i = 0; i < ClassPath.MIN_INDEXED_ENTRIES; i++) {
            paths.add(directory.resolve("entry" + i));
            Files.createFile(Files.createDirectories(paths.get(i).resolve("lib")).resolve("C" + i / 2 + ".class"));
        }
        Files.createFile(paths.get(3).resolve("reference.conf"));

        try (ClassPath classPath = ClassPath.open(paths)) {
            assertEquals(paths.get(4), classPath.find("lib/C2.class").path());
            assertEquals(paths.get(3), classPath.find("reference.conf").path());
            assertNull(classPath.find("other/C2.class"));
        }
    }

    @Test
    void namesAMissingEntry() {
        assertRefused("cannot find", () -> open(List.of(directory.resolve("nowhere.jar"))));
    }

    @Test
    void namesAnEntryThatIsNoJar() throws IOException {
        Path text = Files.writeString(directory.resolve("notes.jar"), "not a jar");

        assertRefused("neither a directory of classes nor a jar", () -> open(List.of(text)));
    }

    @Test
    void asksForTheAspectsIfTheyAreMissing() {
        assertRefused("add the dependency dev.heddle:heddle-aspects", () -> open(List.of(directory)));
    }

    @Test
    void refusesAnAkkaItDoesNotKnow() throws IOException {
        writeClass(Library.AKKA.mainClass(), new byte[0]);
        Files.writeString(directory.resolve("version.conf"), "akka.version = \"2.5.32\"\n");

        assertRefused("Akka 2.5.32", () -> open(List.of(directory)));
    }

    @Test
    void refusesAPekkoThatIsTooOld() throws IOException {
        writeClass(Library.PEKKO.mainClass(), new byte[0]);
        Files.writeString(directory.resolve("version.conf"), "pekko.version = \"0.9.0\"\n");

        assertRefused("is not supported: use Pekko 1.0.3 to 1.7.1", () -> open(List.of(directory)));
    }

    @Test
    void takesTheLibraryThatTheApiLinksToIfThereAreTwo() throws IOException {
        writeClass(Library.AKKA.mainClass(), new byte[0]);
        writeClass(Library.PEKKO.mainClass(), new byte[0]);
        assertRefused("contains both Akka (" + directory, () -> open(List.of(directory)));

        writeClass("dev/heddle/api/pekko/Actors.class", subclassOf("org/apache/pekko/actor/ActorRef"));
        try (ClassPath classPath = ClassPath.open(List.of(directory))) {
            assertEquals(Library.PEKKO, Library.on(classPath));
        }
    }

    @Test
    void parsesAClassPathLikeTheJavaCommand() throws IOException {
        Files.createFile(directory.resolve("b.jar"));
        Files.createFile(directory.resolve("a.jar"));
        Files.createFile(directory.resolve("readme.txt"));

        assertEquals(List.of(Path.of("x"), directory.resolve("a.jar"), directory.resolve("b.jar")),
                TargetClassPath.parseClassPath("x" + File.pathSeparator + directory + "/*"));
        assertRefused("cannot list", () -> TargetClassPath.parseClassPath("no-such-directory/*"));
    }

    @Test
    void findsPackagesInDirectoriesLikeTheJdk() throws IOException {
        writeClass("shop/cart/Cart.class", new byte[0]);

        try (ClassPath classPath = ClassPath.open(List.of(directory));
                URLClassLoader plain = new URLClassLoader(new URL[] {directory.toUri().toURL()}, null)) {
            for (String name : List.of("", "shop", "shop/", "shop/cart/", "shop/cart/Cart.class", "absent/", "/")) {
                assertEquals(Collections.list(plain.findResources(name)), classPath.urls(name), name);
            }
        }
    }

    private static TargetClassPath open(List<Path> classPath) {
        return TargetClassPath.open(classPath, ClassPathTest.class.getClassLoader());
    }

    private static byte[] subclassOf(String superclass) {
        ClassWriter writer = new ClassWriter(0);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, "Subclass", null, superclass, null);
        return writer.toByteArray();
    }

    private void writeClass(String resource, byte[] bytes) throws IOException {
        Path target = directory.resolve(resource);
        Files.createDirectories(target.getParent());
        Files.write(target, bytes);
    }

    private static void assertRefused(String expected, Executable action) {
        LoadingException refusal = assertThrows(LoadingException.class, action);
        assertTrue(refusal.getMessage().contains(expected), refusal.getMessage());
    }
}
