package dev.heddle.jvm.io;

import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import java.io.File;
import java.net.JarURLConnection;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;

/**
 * The interceptions that keep simulated archives out of the JDK's caches of open archives. A later process would
 * otherwise get a closed descriptor, or another machine's file.
 */
public final class ArchiveCalls {
    private static final long FILE = Memory.offset(Unix.type("java.util.zip.ZipFile$Source$Key"), "file");

    private ArchiveCalls() {}

    public static boolean isKeyOfSimulated(Object key) {
        return Descriptors.usesFiles()
                && Descriptors.readsSimulated(((File) Memory.UNSAFE.getReference(key, FILE)).getPath());
    }

    @Intercept.Body(value = "java.util.zip.ZipFile$Source$Key.equals", when = "isKeyOfSimulated")
    public static boolean isSameKey(Object key, Object other) {
        return key == other;
    }

    @Intercept.BeforeBody("sun.net.www.protocol.jar.JarURLConnection.connect")
    public static void beforeConnect(Object connection) {
        if (Descriptors.usesFiles() && connection instanceof JarURLConnection jar && jar.getUseCaches()
                && Descriptors.readsSimulated(
                        URLDecoder.decode(jar.getJarFileURL().getPath().replace("+", "%2B"), StandardCharsets.UTF_8))) {
            try {
                jar.setUseCaches(false);
            } catch (IllegalStateException connected) {
                // The archive is already open.
            }
        }
    }
}
