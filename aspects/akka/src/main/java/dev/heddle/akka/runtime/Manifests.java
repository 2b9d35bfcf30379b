package dev.heddle.akka.runtime;

import dev.heddle.jvm.thread.Unsimulated;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.Manifest;

/**
 * A cache of jar manifests. Each actor system reads all manifests when it starts, to check that its modules
 * have the same version.
 */
public final class Manifests {
    private static final Map<String, Manifest> BY_URL = new ConcurrentHashMap<>();

    /** An empty stream that serves as a placeholder for a manifest. */
    private static final class Parsed extends ByteArrayInputStream {
        final Manifest manifest;

        Parsed(Manifest manifest) {
            super(new byte[0]);
            this.manifest = manifest;
        }
    }

    private Manifests() {}

    /** Returns a stream for {@link #parse}. */
    public static InputStream open(URL url) {
        return new Parsed(Unsimulated.call(() -> BY_URL.computeIfAbsent(url.toString(), unknown -> read(url))));
    }

    /** Returns the manifest for a stream from {@link #open}. Callers must not modify it. */
    public static Manifest parse(InputStream opened) {
        return ((Parsed) opened).manifest;
    }

    private static Manifest read(URL url) {
        try (InputStream in = url.openStream()) {
            Manifest manifest = new Manifest(in);
            manifest.getEntries().clear();
            return manifest;
        } catch (IOException unreadable) {
            // Akka continues without the version of such a jar.
            return new Manifest();
        }
    }
}
