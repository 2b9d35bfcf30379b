package dev.heddle.loading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.rewriting.Scope;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TargetClassesTest {

    private static final String BUSY = "package app; public class Busy { public static void sleep(long millis) {} }";

    @TempDir
    Path directory;

    private TargetClassPath open(List<Path> classPath) {
        return TargetClassPath.open(classPath, getClass().getClassLoader(), directory.resolve("cache"));
    }

    private Map<String, Long> archives() throws IOException {
        Map<String, Long> sizes = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory.resolve("cache"))) {
            files.forEach(file -> sizes.put(file.getFileName().toString(), file.toFile().length()));
        }
        return sizes;
    }

    private long totalSize() throws IOException {
        return archives().values().stream().mapToLong(Long::longValue).sum();
    }

    private void deliver(List<Path> classPath, String message) throws Exception {
        try (TargetClassPath opened = open(classPath)) {
            Callable<?> sample = (Callable<?>) opened.load("dev.heddle.sample.Delivery")
                    .getDeclaredConstructor().newInstance();
            assertEquals(List.of(message, "controlled"), sample.call());
        }
    }

    /** Copies the classes of the sample, which sends a string of five letters. */
    private void writeSample(Path classes, String message) throws IOException {
        Path source = TestClassPath.testClasses().resolve("dev/heddle/sample");
        Path target = Files.createDirectories(classes.resolve("dev/heddle/sample"));
        try (Stream<Path> files = Files.list(source)) {
            for (Path file : files.toList()) {
                String content = Files.readString(file, StandardCharsets.ISO_8859_1).replace("hello", message);
                Files.writeString(target.resolve(file.getFileName()), content, StandardCharsets.ISO_8859_1);
            }
        }
    }

    @Test
    @Tag("long")
    void areWovenOnceUntilTheyChange() throws Exception {
        Path classes = directory.resolve("classes");
        writeSample(classes, "hello");
        List<Path> classPath = new ArrayList<>(List.of(classes));
        classPath.addAll(TestClassPath.newestAkka());

        deliver(classPath, "hello");
        int count = archives().size();
        long size = totalSize();
        deliver(classPath, "hello");
        assertEquals(count, archives().size());
        writeSample(classes, "holla");
        compile(classes, Map.of("Busy", BUSY));
        deliver(classPath, "holla");
        assertEquals(count + 1, archives().size());
        Collections.swap(classPath, 1, 2);
        deliver(classPath, "holla");

        // Akka's threads may load a few classes in one run and not in another.
        assertTrue(totalSize() < size * 1.1, "Akka was woven again: " + size + " bytes, now " + archives());
    }

    @Test
    void areWovenAgainIfTheAspectsChange() throws IOException {
        for (String version : List.of("older", "newer")) {
            Path adapter = directory.resolve(version);
            writeSample(adapter, version);
            try (ClassPath akka = ClassPath.open(TestClassPath.newestAkka())) {
                Aspects aspects = new Aspects(List.of(), List.of(adapter), new JoinPoints(List.of()));
                new TargetClasses(akka, aspects, name -> null, new Scopes(akka, Library.AKKA, Purpose.SCENARIO),
                        directory.resolve("cache"))
                        .find("scala.Option");
            }
        }
        assertEquals(2, archives().size());
    }

    @Test
    void dependOnTheTypesThatAspectjKnowsFromEarlierClasses() {
        try (ClassPath akka = ClassPath.open(TestClassPath.newestAkka())) {
            ClassLoader parent = getClass().getClassLoader();
            Function<String, byte[]> classBytes = name -> {
                byte[] own = akka.read(name + ".class");
                return own == null ? Resources.bytes(parent, name + ".class") : own;
            };
            ClassWeaver weaver = new ClassWeaver(Aspects.of(Library.AKKA, parent), classBytes,
                    name -> Scope.FRAMEWORK,
                    new Fingerprints(akka, classBytes, new Scopes(akka, null, Purpose.SCENARIO)));
            weaver.prepare("akka.actor.UnstartedCell", "a jar", classBytes.apply("akka/actor/UnstartedCell"));

            List<String> dependencies = weaver
                    .prepare("akka.dispatch.Dispatcher", "a jar", classBytes.apply("akka/dispatch/Dispatcher"))
                    .dependencies();

            assertTrue(dependencies.containsAll(List.of("akka/actor/UnstartedCell", "akka/actor/Cell")));
        }
    }

    private void compile(Path classes, Map<String, String> sources) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "--release", "17", "-d", Files.createDirectories(classes).toString()));
        for (Map.Entry<String, String> source : sources.entrySet()) {
            Path file = Files.createDirectories(directory.resolve("src")).resolve(source.getKey() + ".java");
            arguments.add(Files.writeString(file, source.getValue()).toString());
        }
        int exit = ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new));
        assertEquals(0, exit);
    }
}
