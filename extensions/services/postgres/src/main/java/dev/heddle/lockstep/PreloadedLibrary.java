package dev.heddle.lockstep;

import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.loading.CacheDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;

/**
 * The native library that keeps a server in lockstep. Releases include prebuilt binaries; otherwise it is compiled
 * once.
 *
 * @param owner the class whose package contains the resources: the source, and builds such as {@code lockstep-amd64.so}
 * @param source the name of the server-specific C source, which is appended to the common sources
 */
public record PreloadedLibrary(Class<?> owner, String source) {
    /** Writes the library into a directory, and returns its file. */
    Path installIn(Path directory) throws IOException, InterruptedException {
        Path library = directory.resolve("lockstep.so");
        byte[] released = resource(owner, "lockstep-" + System.getProperty("os.arch") + ".so");
        if (released.length > 0 && loadingError(library, released).isEmpty()) {
            return library;
        }
        Path whole = Files.write(directory.resolve("lockstep.c"), resource(PreloadedLibrary.class, "lockstep.c"));
        Files.write(whole, resource(PreloadedLibrary.class, "confinement.c"), StandardOpenOption.APPEND);
        Files.write(whole, resource(owner, source), StandardOpenOption.APPEND);
        Path cached = CacheDirectory.library("lockstep-" + UUID.nameUUIDFromBytes(Files.readAllBytes(whole)));
        if (cached != null && Files.exists(cached) && loadingError(library, Files.readAllBytes(cached)).isEmpty()) {
            return library;
        }
        byte[] compiled = compile(whole, library);
        String error = loadingError(library, compiled);
        if (!error.isEmpty()) {
            throw HookError.wrong("a real server", "cannot load Heddle's library (" + error
                    + "); set java.io.tmpdir to a directory that is not mounted with noexec");
        } else if (cached != null && Files.isWritable(cached.getParent())) {
            WholeFile.write(cached, compiled);
        }
        return library;
    }

    private static byte[] compile(Path source, Path library) {
        try {
            RealWorld.output(new ProcessBuilder(
                    "cc", "-O2", "-shared", "-fPIC", "-o", library.toString(), source.toString(), "-ldl", "-pthread"));
            return Files.readAllBytes(library);
        } catch (IOException e) {
            throw HookError.wrong("a real server", "requires a native helper library (Linux with glibc), which failed"
                    + " to compile (" + e.getMessage() + "); install a C compiler: sudo apt-get install gcc libc6-dev");
        }
    }

    /** Writes a build of the library. Returns the dynamic linker's error for it, or an empty string. */
    private static String loadingError(Path library, byte[] build) throws IOException {
        Files.setPosixFilePermissions(Files.write(library, build), PosixFilePermissions.fromString("rwxr-xr-x"));
        ProcessBuilder probe = new ProcessBuilder("true");
        probe.environment().put("LD_PRELOAD", library.toString());
        try {
            return RealWorld.output(probe);
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static byte[] resource(Class<?> neighbor, String name) throws IOException {
        try (InputStream stream = neighbor.getResourceAsStream(name)) {
            return stream == null ? new byte[0] : stream.readAllBytes();
        }
    }
}
