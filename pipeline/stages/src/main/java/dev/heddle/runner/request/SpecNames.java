package dev.heddle.runner.request;

import dev.heddle.loading.TargetClassPath;
import dev.heddle.system.suite.MultiJvmSpec;
import dev.heddle.system.suite.TestSelection;
import java.nio.file.Path;
import java.util.List;

/** The names by which a build plugin puts {@linkplain MultiJvmSpec multi-JVM specs} into a request. */
public final class SpecNames {
    private SpecNames() {}

    /** Returns the sorted names of the specs in a directory of classes. */
    public static List<String> in(Path classes) {
        return TargetClassPath.classNames(classes).stream()
                .filter(type -> type.equals(MultiJvmSpec.firstNodeOf(of(type)))).map(SpecNames::of).toList();
    }

    /**
     * Returns the name of the spec if a class is named like a node class, or else the name of the class.
     *
     * @param test {@code CLASS} or {@code CLASS#TEST}
     */
    public static String of(String test) {
        String className = TestSelection.parse(test).className();
        return MultiJvmSpec.nameOf(className).orElse(className);
    }
}
