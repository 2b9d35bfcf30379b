package dev.heddle.jvm.io;

import dev.heddle.jvm.files.Directory;
import dev.heddle.jvm.files.SimulatedWatchService;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.WaitingThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

/** The interceptions that give a process watch services for its own files. */
public final class WatchCalls {
    private WatchCalls() {}

    public static boolean usesFiles() {
        return Descriptors.usesFiles();
    }

    @Intercept.Body(value = "sun.nio.fs.LinuxFileSystem.newWatchService|sun.nio.fs.BsdFileSystem.newWatchService",
            when = "usesFiles")
    public static WatchService newWatchService() {
        Carrier.current().dependsOnProcess();
        SimulatedWatchService service = new SimulatedWatchService(new WaitingThreads());
        SimulatedProcess.fileOwner().releaseAtEnd(service::abandon);
        return service;
    }

    public static boolean isSimulated(Object path, WatchService service) {
        return service instanceof SimulatedWatchService;
    }

    @Intercept.Body(value = "sun.nio.fs.UnixPath.register", when = "isSimulated")
    public static WatchKey register(Object path, WatchService service, WatchEvent.Kind<?>[] kinds) throws IOException {
        Path watched = (Path) path;
        if (!Files.readAttributes(watched, BasicFileAttributes.class).isDirectory()) {
            throw new NotDirectoryException(watched.toString());
        }
        Directory directory =
                Unix.transfer(
                        () -> Descriptors.files().locate(watched.toAbsolutePath().toString(), true).asDirectory());
        return ((SimulatedWatchService) service).register(watched, directory, List.of(kinds));
    }
}
