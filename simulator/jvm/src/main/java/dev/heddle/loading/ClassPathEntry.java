package dev.heddle.loading;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** One directory or jar on a classpath. */
sealed interface ClassPathEntry extends AutoCloseable {

    static ClassPathEntry open(Path path) {
        if (Files.isDirectory(path)) {
            return Directory.open(path);
        }
        try {
            return new Jar(path, new JarFile(path.toFile(), false, ZipFile.OPEN_READ, Runtime.version()));
        } catch (IOException e) {
            throw new LoadingException("classpath: cannot read the jar '" + path + "' (" + e.getMessage()
                    + "); build or download it again", e);
        }
    }

    static boolean looksLikeZip(Path path) {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(path))) {
            return in.readUnsignedShort() == 0x504B;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isClass(String resource) {
        return resource.endsWith(".class");
    }

    Path path();

    boolean has(String resource);

    byte[] read(String resource);

    URL url(String resource);

    /** Returns the classes' resource names, such as {@code com/example/Main.class}. */
    Stream<String> classes();

    /** Returns true if a class refers to one of these packages, which are written with slashes. */
    default boolean mentions(String... packages) {
        Predicate<String> isMarker = Stream.of(packages).<Predicate<String>>map(name -> text -> text.startsWith(name))
                .reduce(Predicate::or).orElseThrow();
        return classes().anyMatch(name -> ClassFile.mentions(read(name), isMarker));
    }

    /** Returns a main attribute of the manifest, or null. */
    String manifestAttribute(Attributes.Name name);

    @Override
    void close();

    /** A directory. Its classes are read when it is opened, so that a later build cannot mix old and new classes. */
    record Directory(Path path, SortedMap<String, byte[]> content) implements ClassPathEntry {

        static Directory open(Path path) {
            try (Stream<Path> files = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
                SortedMap<String, byte[]> content = new TreeMap<>();
                for (Path file : files.filter(file -> isClass(file.toString())).toList()) {
                    content.put(path.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
                }
                return new Directory(path, content);
            } catch (IOException | UncheckedIOException e) {
                throw new LoadingException("classpath: cannot read the directory '" + path + "': " + e.getMessage(), e);
            }
        }

        @Override
        public boolean has(String resource) {
            if (isClass(resource)) {
                return content.containsKey(resource);
            }
            // A package is a resource too: classpath scanners, such as Spring's, start from its directories.
            Path file = path.resolve(resource);
            return file.startsWith(path) && Files.exists(file);
        }

        @Override
        public byte[] read(String resource) {
            if (isClass(resource)) {
                return content.get(resource);
            }
            try {
                return Files.readAllBytes(path.resolve(resource));
            } catch (IOException e) {
                throw ClassPath.unreadable(path.resolve(resource), e);
            }
        }

        @Override
        public URL url(String resource) {
            // The URL of a package ends with a slash only if its name does, as in the JDK's class loaders.
            URI uri = path.resolve(resource).toUri();
            boolean keepsSlash = resource.isEmpty() || resource.endsWith("/");
            return Resources.url(keepsSlash ? uri : URI.create(uri.toString().replaceFirst("/$", "")));
        }

        @Override
        public Stream<String> classes() {
            return content.keySet().stream();
        }

        @Override
        public String manifestAttribute(Attributes.Name name) {
            return null;
        }

        @Override
        public void close() {}
    }

    /** An open jar. */
    record Jar(Path path, JarFile file) implements ClassPathEntry {

        @Override
        public boolean has(String resource) {
            return file.getEntry(resource) != null;
        }

        @Override
        public byte[] read(String resource) {
            try (InputStream in = file.getInputStream(file.getEntry(resource))) {
                return in.readAllBytes();
            } catch (IOException e) {
                throw ClassPath.unreadable(path, e);
            }
        }

        @Override
        public URL url(String resource) {
            String name = file.getJarEntry(resource).getRealName();
            try {
                return Resources.url(URI.create(
                        "jar:" + path.toUri() + "!" + new URI(null, null, "/" + name, null).getRawPath()));
            } catch (URISyntaxException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public Stream<String> classes() {
            return file.versionedStream().map(ZipEntry::getName).filter(ClassPathEntry::isClass);
        }

        @Override
        public String manifestAttribute(Attributes.Name name) {
            try {
                Manifest manifest = file.getManifest();
                return manifest == null ? null : manifest.getMainAttributes().getValue(name);
            } catch (IOException e) {
                return null;
            }
        }

        @Override
        public void close() {
            try {
                file.close();
            } catch (IOException e) {
                throw ClassPath.unreadable(path, e);
            }
        }
    }
}
