package dev.heddle.harness.invariant.coverage;

import dev.heddle.harness.invariant.Remark;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The classes of a target, with a record of the code that has run. Thread-safe. */
public interface CodeUnderTest {

    /** Clears the record of which code has run. */
    void reset();

    /**
     * Returns a name for each branch of the application that has run, and for each class of a library that has been
     * loaded. The names are the same in every process with the same classpath.
     */
    Set<String> reached();

    /** Returns the size of {@link #reached} quickly. Several programs may have the same names, which count again. */
    int countReached();

    /** Records that the branches with the given {@linkplain #reached names} have run in another process. */
    void markReached(Set<String> names);

    /** Returns the source files of the packages that the application has used, by path. */
    List<SourceFile> sources();

    /** Returns the record in the format of JaCoCo's {@code .exec} files. */
    byte[] executionData();

    /** Returns the coverage caveats for the libraries that have been loaded. */
    List<Remark> remarks();

    /** Returns the lines of the named source file, such as {@code Cart.java}, or none if it cannot be found. */
    List<String> source(String file);

    /** Returns the path of the named source file, unless it cannot be found or is in a jar. */
    Optional<Path> sourcePath(String file);

    /** Returns a function that tells whether any of some lines has run since its last call, and clears their record. */
    BooleanSupplier watch(ChangedLines changes);
}
