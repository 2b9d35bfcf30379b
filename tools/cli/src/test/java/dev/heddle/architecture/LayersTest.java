package dev.heddle.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The top-level directories are layers, and each knows only those before it. */
class LayersTest {
    private static final List<String> LAYERS = List.of("harness", "invariants", "minimizer", "simulator", "aspects",
            "raft-target", "pipeline", "extensions", "tools", "examples", "checks");

    private static int layerOf(String path) {
        return LAYERS.indexOf(path.split("/")[0]);
    }

    @Test
    void eachModuleIsInALayer() {
        assertEquals(List.of(), SourceTree.modules().stream().filter(module -> layerOf(module) < 0).toList());
    }

    @Test
    void noClassUsesALaterLayer() {
        JavaClasses classes = new ClassFileImporter().importPaths(SourceTree.classes());
        List<String> upward = classes.stream().flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> layerOf(use.getTargetClass()) > layerOf(use.getOriginClass()))
                .map(use -> use.getOriginClass().getName() + " -> " + use.getTargetClass().getName()).distinct()
                .toList();
        assertEquals(List.of(), upward, "move the class, or reach it through SearchExtension or RunExtension");
    }

    /** Returns the layer of one of Heddle's classes, or -1 for any other class. */
    private static int layerOf(JavaClass type) {
        Optional<Path> file = type.getSource().map(source -> source.getUri())
                .filter(uri -> uri.getScheme().equals("file")).map(Path::of);
        return file.map(path -> layerOf(SourceTree.root().relativize(path).toString())).orElse(-1);
    }

    /** This includes the dependencies of tests, so that the core can be built and tested alone. */
    @Test
    void noModuleBeforeTheExtensionsNeedsALaterLayer() throws Exception {
        Map<String, String> byArtifact = new HashMap<>();
        for (String module : SourceTree.modules()) {
            byArtifact.put(SourceTree.select(module, "/project/artifactId").getFirst(), module);
        }
        List<String> upward = new ArrayList<>();
        for (String module : SourceTree.modules()) {
            for (String artifact : SourceTree.select(module, "/project/dependencies/dependency/artifactId")) {
                boolean isLater =
                        byArtifact.containsKey(artifact) && layerOf(byArtifact.get(artifact)) > layerOf(module);
                if (isLater && layerOf(module) < LAYERS.indexOf("extensions")) {
                    upward.add(module + " -> " + artifact);
                }
            }
        }
        assertEquals(List.of(), upward);
    }
}
