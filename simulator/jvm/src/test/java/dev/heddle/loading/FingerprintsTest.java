package dev.heddle.loading;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks when the cached classes of a jar are used on another classpath. */
class FingerprintsTest {

    private static final String BASE = "public class Base { public static void sleep(long millis) {} }";
    private static final String QUEUE = "public class Queue extends Base { public static int size = 1; }";
    private static final String MODE = "public enum Mode { ON; int count; }";
    private static final String USER = "public class %s { int run() throws Exception {"
            + " Queue.sleep(1); return Queue.size + Mode.ON.count; } }";

    @TempDir
    Path directory;

    private Path base;
    private Path queue;
    private Path mode;
    private Path users;
    private final Map<String, byte[]> ofParent = new HashMap<>();

    @BeforeEach
    void buildJars() throws IOException {
        base = jar(BASE);
        queue = jar(QUEUE);
        mode = jar(MODE);
        users = jar(USER.formatted("First"), USER.formatted("Second"));
    }

    @Test
    void aJarIsScannedOnlyInTheFirstRun() {
        assertEquals(List.of(true, false), List.of(scan(base, true), scan(mode, false)));
        assertEquals(List.of(true, false), List.of(scan(base, false), scan(mode, true)));
    }

    private boolean scan(Path jar, boolean result) {
        try (ClassPath classPath = ClassPath.open(List.of(jar))) {
            Aspects none = new Aspects(List.of(), List.of(), new JoinPoints(List.of()));
            Scopes scopes = new Scopes(classPath, null, Purpose.SCENARIO);
            return new TargetClasses(classPath, none, name -> null, scopes, cache())
                    .scanOnce(classPath.entries().get(0), () -> result);
        }
    }

    @Test
    void aSecondClassPathReusesTheClassesOfAJar() throws IOException {
        byte[] first = weave(cache(), users, queue, base, mode);
        long size = cacheSize();
        Path copy = Files.copy(users, directory.resolve("copy.jar"));

        byte[] second = weave(cache(), Files.createTempDirectory(directory, "classes"), mode, base, queue, copy,
                jar("class More {}"));

        assertArrayEquals(first, second);
        assertEquals(size, cacheSize());
    }

    @Test
    void coverADirectoryThatMakesAJarAPartOfTheApplication() throws IOException {
        assertWovenAgain(compile("public class Other {}"), users, queue, base, mode);
    }

    @Test
    void coverAPackageThatTheUserIncludes() throws IOException {
        assertWovenAgain(settings("include = lib"), users, queue, base, mode);
    }

    @Test
    void anExcludedPackageIsALibrary() throws IOException {
        assertArrayEquals(weave(cache(), users, queue, base, mode),
                weave(cache(), settings("exclude = lib"), compile("public class Other {}"), users, queue, base, mode));
    }

    @Test
    void unknownSettingsAreRefused() {
        for (String line : List.of("includes = lib", "include = lib.*", "failOnRaces = true")) {
            assertThrows(LoadingException.class, () -> weave(cache(), settings(line), users), line);
        }
    }

    private Path settings(String line) throws IOException {
        return Files.writeString(Files.createTempDirectory(directory, "resources").resolve("heddle.properties"), line)
                .getParent();
    }

    @Test
    void coverAFieldThatBecomesAConstant() throws IOException {
        assertWovenAgain(users, jar(QUEUE.replace("static", "static final")), base, mode);
    }

    @Test
    void coverTheSuperclassOfASuperclass() throws IOException {
        assertWovenAgain(users, queue, jar("public class Base extends Thread {}"), mode);
    }

    @Test
    void coverAClassThatADirectoryHides() throws IOException {
        assertWovenAgain(compile("public class Base extends Thread {}"), users, queue, base, mode);
    }

    @Test
    void coverAClassThatDisappears() throws IOException {
        assertWovenAgain(users, base, mode);
    }

    @Test
    void coverAMissingClassThatAppears() throws IOException {
        assertDiffer(weave(cache(), users, base, mode), users, queue, base, mode);
    }

    @Test
    void coverTheClassesOfTheParentLoader() throws IOException {
        byte[] before = weave(cache(), users, queue, mode);
        ofParent.put("lib/Base",
                Files.readAllBytes(compile("public class Base extends Thread {}").resolve("lib/Base.class")));
        assertDiffer(before, users, queue, mode);
    }

    @Test
    void coverTheClassesBehindAConclusionThatTheRewriterHasReachedBefore() throws IOException {
        Path plain = compile("public enum Mode { ON {}; final int count; Mode() { count = 0; } }");
        Path statefulBody = compile("public enum Mode { ON { int calls; }; final int count; Mode() { count = 0; } }");
        Files.delete(statefulBody.resolve("lib/Mode.class"));
        assertDiffer(weave(cache(), users, queue, base, plain), statefulBody, users, queue, base, plain);
    }

    /** Checks that a changed classpath gets its own classes, and that the cache keeps those of both classpaths. */
    private void assertWovenAgain(Path... changed) throws IOException {
        byte[] before = weave(cache(), users, queue, base, mode);
        assertDiffer(before, changed);
        long size = cacheSize();
        assertArrayEquals(before, weave(cache(), users, queue, base, mode));
        assertDiffer(before, changed);
        assertEquals(size, cacheSize());
    }

    private void assertDiffer(byte[] before, Path... changed) {
        byte[] expected = weave(null, changed);
        assertFalse(Arrays.equals(before, expected), "the change does not affect the class");
        assertArrayEquals(expected, weave(cache(), changed));
    }

    /** Returns the second of two equal classes, for which the rewriter has already read all that it needs. */
    private byte[] weave(Path cache, Path... entries) {
        try (ClassPath classPath = ClassPath.open(List.of(entries))) {
            Aspects none = new Aspects(List.of(), List.of(), new JoinPoints(List.of()));
            TargetClasses classes = new TargetClasses(classPath, none, name -> {
                byte[] own = classPath.read(name + ".class");
                return own != null ? own
                        : ofParent.getOrDefault(name, Resources.bytes(getClass().getClassLoader(), name + ".class"));
            }, new Scopes(classPath, null, Purpose.SCENARIO), cache);
            classes.find("lib.First");
            return classes.find("lib.Second").bytes();
        }
    }

    private Path cache() {
        return directory.resolve("cache");
    }

    private long cacheSize() throws IOException {
        try (Stream<Path> files = Files.list(cache())) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    private Path jar(String... sources) throws IOException {
        Path classes = compile(sources);
        run("jar", List.of("cf", classes + ".jar", "-C", classes.toString(), "."));
        return Path.of(classes + ".jar");
    }

    /** Compiles classes of the package {@code lib} into a new directory. */
    private Path compile(String... sources) throws IOException {
        Path classes = Files.createTempDirectory(directory, "classes");
        List<String> known = Stream.of(base, queue, mode).map(String::valueOf).toList();
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-d", classes.toString(), "-cp", String.join(File.pathSeparator, known)));
        for (String source : sources) {
            Path file = directory.resolve(source.replaceFirst(".*?(?:class|enum) (\\w+).*", "$1.java"));
            arguments.add(Files.writeString(file, "package lib; " + source).toString());
        }
        run("javac", arguments);
        return classes;
    }

    private static void run(String tool, List<String> arguments) {
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow()
                .run(System.out, System.err, arguments.toArray(String[]::new)));
    }
}
