package dev.heddle.runner.save;

import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The lock that serializes updates to the files shared by a build's JVMs. */
public final class DirectoryLock {
    public interface Change {
        /** Changes files, and returns a message for the user. */
        String make() throws IOException;
    }

    private DirectoryLock() {}

    /** Makes a change while no other thread or process holds the directory's lock, and returns the change's message. */
    @SuppressWarnings("LockOnNonEnclosingClassLiteral") // sbt loads Heddle once per project.
    public static String during(Path path, Change change) {
        // A JVM can lock a file only once. All copies of Heddle share this JDK class.
        synchronized (FileLock.class) {
            try (FileChannel lock = FileChannel.open(Files.createDirectories(path).resolve(".lock"),
                    StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                lock.lock();
                return change.make();
            } catch (IOException e) {
                throw new UsageException("cannot write to " + path + ": " + FileErrors.words(e), e);
            }
        }
    }
}
