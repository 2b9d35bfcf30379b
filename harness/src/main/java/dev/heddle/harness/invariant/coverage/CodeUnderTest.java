package dev.heddle.harness.invariant.coverage;

import dev.heddle.harness.invariant.Remark;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The classes of a target, with a record of the code that has run. Thread-safe. */
public interface CodeUnderTest {

    /** Clears the record of which code has run. */
    void reset();

    /** Returns the number of branches that have run. */
    int branches();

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
