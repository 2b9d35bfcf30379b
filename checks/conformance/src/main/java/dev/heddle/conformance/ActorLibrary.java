package dev.heddle.conformance;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A library on which the programs run. The build translates the Akka programs into a Pekko package. */
enum ActorLibrary {
    AKKA,
    PEKKO;

    /** The directory of this module. */
    static final Path MODULE = classes().getParent().getParent();

    /** Returns the name of the library's program package and jar directory. */
    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    String packageName() {
        return ActorLibrary.class.getPackageName() + "." + id();
    }

    /** Returns the classpath of the programs and the library, formatted for the {@code java} command. */
    String classPath() {
        return String.join(File.pathSeparator,
                classes().toString(), classes().resolveSibling(id()) + "/*", classes().resolveSibling("lib") + "/*");
    }

    /** Returns the programs whose name contains the given word, sorted by name. */
    List<ProgramMethod> programs(String word) {
        return Stream.of("patterns", "semantics")
                .flatMap(group -> classNames(packageName() + "." + group).stream())
                .flatMap(type -> ProgramMethod.in(type).stream())
                .filter(program -> program.name().toLowerCase(Locale.ROOT).contains(word.toLowerCase(Locale.ROOT)))
                .sorted(Comparator.comparing(ProgramMethod::name))
                .toList();
    }

    private static List<String> classNames(String packageName) {
        try (Stream<Path> files = Files.list(classes().resolve(packageName.replace('.', '/')))) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.matches("\\w+\\.class"))
                    .map(name -> packageName + "." + name.replace(".class", "")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path classes() {
        try {
            return Path.of(ActorLibrary.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
