package dev.heddle.jvm.machine;

import dev.heddle.jvm.Carrier;
import dev.heddle.jvm.SimulatedJvm;
import dev.heddle.jvm.SimulatedThread;
import dev.heddle.jvm.files.NodeFiles;
import dev.heddle.jvm.rewriting.Intercept;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiConsumer;

/** The interceptions that redirect the JDK's file operations to the {@link NodeFiles} of the calling node. */
public final class FileCalls {

    private static final String FILE = "java.io.File.";
    private static final String PROVIDER = "sun.nio.fs.UnixFileSystemProvider.";
    private static final Charset NAMES = Charset.forName(System.getProperty("sun.jnu.encoding"));

    private FileCalls() {}

    /** Returns the files of the node whose code is running, or null if it uses the real ones. */
    private static NodeFiles files() {
        SimulatedThread thread = SimulatedThread.current();
        return thread == null ? null : thread.process().files();
    }

    public static boolean hasOwnFiles() {
        return files() != null;
    }

    private static boolean isValid(String name) {
        return !name.isEmpty() && name.indexOf(0) < 0;
    }

    @Intercept.Values({"java.io.FileInputStream.open", "java.io.FileOutputStream.open",
        "java.io.RandomAccessFile.open"})
    public static String locate(String name) {
        NodeFiles files = files();
        if (files == null || !isValid(name)) {
            return name;
        }
        Carrier.current().dependsOnProcess();
        return SimulatedJvm.outside(() -> {
            Path own = files.locate(Path.of(name));
            // If neither the real folder nor its copy exists, keep the name, so that the error shows the real path.
            return Files.exists(own.toAbsolutePath().resolveSibling("."))
                    || Files.exists(Path.of(name).toAbsolutePath().resolveSibling(".")) ? own.toString() : name;
        });
    }

    @Intercept.Values({FILE + "canExecute", FILE + "canRead", FILE + "canWrite", FILE + "createNewFile",
        FILE + "delete", FILE + "exists", FILE + "getFreeSpace", FILE + "getTotalSpace", FILE + "getUsableSpace",
        FILE + "isDirectory", FILE + "isFile", FILE + "lastModified", FILE + "length", FILE + "mkdir",
        FILE + "renameTo", FILE + "setExecutable", FILE + "setLastModified", FILE + "setReadOnly",
        FILE + "setReadable", FILE + "setWritable"})
    public static File locate(File file) {
        return file == null || !hasOwnFiles() ? file : new File(locate(file.getPath()));
    }

    @Intercept.Values(FILE + "normalizedList")
    public static File locateFolder(File folder) {
        if (hasOwnFiles()) {
            beforeListing(null, folder.toPath());
        }
        return locate(folder);
    }

    /** Intercepts the one place at which {@code java.nio.file} passes a path to Linux or macOS. */
    @Intercept.Body(value = "sun.nio.fs.UnixPath.getByteArrayForSysCalls?", when = "hasOwnFiles")
    public static byte[] systemPath(Object path) {
        return locate(path.toString().isEmpty() ? "." : path.toString()).getBytes(NAMES);
    }

    /** Also called before a deletion, which must fail if the real folder has entries. */
    @Intercept.BeforeBody({PROVIDER + "newDirectoryStream?", PROVIDER + "implDelete?"})
    public static void beforeListing(Object provider, Path folder) {
        if (hasOwnFiles()) {
            outside(NodeFiles::beforeListing, folder);
        }
    }

    @Intercept.BeforeBody(FILE + "delete")
    public static void beforeDeleting(File file) {
        if (hasOwnFiles() && isValid(file.getPath())) {
            outside(NodeFiles::beforeListing, file.toPath());
        }
    }

    @Intercept.BeforeBody(PROVIDER + "move?")
    public static void beforeMoving(Object provider, Path source) {
        if (hasOwnFiles()) {
            outside(NodeFiles::beforeMoving, source);
        }
    }

    @Intercept.BeforeBody(FILE + "renameTo")
    public static void beforeRenaming(File source) {
        if (hasOwnFiles() && isValid(source.getPath())) {
            outside(NodeFiles::beforeMoving, source.toPath());
        }
    }

    private static void outside(BiConsumer<NodeFiles, Path> action, Path path) {
        NodeFiles files = files();
        SimulatedJvm.runOutside(() -> action.accept(files, path));
    }

    /** Creates the file among the node's own files. The JDK's method would bypass {@link #locate(File)}. */
    @Intercept.Body(value = FILE + "createTempFile", when = "hasOwnFiles")
    public static File createTempFile(String prefix, String suffix, File folder) throws IOException {
        return (folder == null
                ? Files.createTempFile(prefix, suffix)
                : Files.createTempFile(folder.toPath(), prefix, suffix)).toFile();
    }

    /** Ignores the call, because a node's files are deleted after each execution. */
    @Intercept.Body(value = FILE + "deleteOnExit", when = "hasOwnFiles")
    public static void deleteOnExit() {
        // There is nothing to record.
    }

    /** Records a channel, so that its locks are released when its process ends. */
    @Intercept.BeforeBody({"sun.nio.ch.FileChannelImpl.lock", "sun.nio.ch.FileChannelImpl.tryLock"})
    public static void beforeLock(Object channel) {
        if (hasOwnFiles()) {
            SimulatedThread.current().process().closeAtEnd((Closeable) channel);
        }
    }
}
