package dev.heddle.akka.runtime;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.Manifest;

/**
 * A cache of the versions in the manifests of jars. Each actor system reads all manifests when it starts, to check that
 * its modules have the same version.
 */
public final class Manifests {
    private static final Map<String, byte[]> BY_URL = new ConcurrentHashMap<>();

    private Manifests() {}

    /** Returns a manifest without its long lists of packages and files. */
    public static InputStream open(URL url) throws IOException {
        byte[] known = BY_URL.get(url.toString());
        if (known == null) {
            known = shortened(url);
            BY_URL.put(url.toString(), known);
        }
        return new ByteArrayInputStream(known);
    }

    private static byte[] shortened(URL url) throws IOException {
        try (InputStream in = url.openStream()) {
            Manifest manifest = new Manifest(in);
            manifest.getEntries().clear();
            manifest.getMainAttributes().keySet()
                    .removeIf(name -> !name.toString().matches("(Manifest|Implementation|Bundle)-.*"));
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            manifest.write(out);
            return out.toByteArray();
        }
    }
}
