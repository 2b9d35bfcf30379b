package dev.heddle.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Heddle as a test dependency does not change the ordinary tests. Gradle and sbt take the highest version of a library,
 * Maven the nearest, and Surefire chooses its runner by the libraries it sees. So no version is safe to bring.
 */
class UsersBuildTest {
    private static final List<String> ARTIFACTS =
            List.of("heddle-akka", "heddle-pekko", "heddle-junit", "heddle-kafka", "heddle-postgres",
                    "heddle-raft-invariants");

    /** The dependencies that a build inherits, unless they are relocated into the jar. */
    private static final String INHERITED = "/project/dependencies/dependency"
            + "[not(scope = 'test' or scope = 'provided' or optional = 'true')]"
            + "[not(groupId = //plugin[artifactId = 'maven-shade-plugin']//artifactSet//include)]/artifactId";

    private static final Map<String, String> MODULES = new HashMap<>();
    /** The artifacts that a build with all of {@link #ARTIFACTS} gets. */
    private static final Set<String> RESOLVED = new TreeSet<>();

    @BeforeAll
    static void resolveAll() throws Exception {
        for (String module : SourceTree.modules()) {
            MODULES.put(SourceTree.select(module, "/project/artifactId").get(0), module);
        }
        resolve(ARTIFACTS);
        resolve(SourceTree.select(".", INHERITED));
    }

    private static void resolve(List<String> artifacts) throws Exception {
        for (String artifact : artifacts) {
            if (RESOLVED.add(artifact) && MODULES.containsKey(artifact)) {
                resolve(SourceTree.select(MODULES.get(artifact), INHERITED));
            }
        }
    }

    /** Heddle runs ScalaTest through sbt's test interface, which has only one release and no dependencies. */
    @Test
    void theOnlyLibraryIsTheTestInterfaceOfSbt() {
        assertEquals(List.of("test-interface"), RESOLVED.stream().filter(id -> !MODULES.containsKey(id)).toList(),
                "give the others the scope provided, or relocate them");
    }

    /** A file such as reference.conf or logback.xml would configure the ordinary tests. */
    @Test
    void theOnlyFilesThatLibrariesReadRegisterTheEngineThatIsOffByDefault() throws IOException {
        Set<String> foreign = new TreeSet<>();
        for (String module : RESOLVED.stream().filter(MODULES::containsKey).map(MODULES::get).toList()) {
            Path classes = SourceTree.root().resolve(module + "/target/classes");
            try (Stream<Path> files = Files.walk(classes)) {
                files.filter(Files::isRegularFile).map(file -> classes.relativize(file).toString())
                        .filter(name -> !name.matches("dev/heddle/.*|META-INF/(heddle/.*|licenses/.*|LICENSE|NOTICE)"))
                        .forEach(foreign::add);
            }
        }
        assertEquals(Set.of("META-INF/services/org.junit.platform.engine.TestEngine",
                "META-INF/services/org.junit.platform.launcher.PostDiscoveryFilter"), foreign);
    }
}
