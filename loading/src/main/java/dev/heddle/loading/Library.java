package dev.heddle.loading;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An actor library that can be under test. Pekko has the classes of Akka in other packages. */
enum Library {
    AKKA("Akka", "akka/", "2.6.", "2.6.0 to 2.6.21", "2.6.21"),
    PEKKO("Pekko", "org/apache/pekko/", "1.", "1.0.3 to 1.7.1", "1.7.1");

    private static final Pattern VERSION = Pattern.compile("(?:akka|pekko)\\.version\\s*=\\s*\"([^\"]+)\"");
    /** A class of Heddle's API that links to the library. */
    private static final String API = "dev/heddle/api/NodeContext.class";

    /** The name in messages. */
    final String title;
    /** The supported versions, in words. */
    final String supported;

    /** The package of its classes, with slashes. */
    final String folder;
    private final String versionPrefix;
    /** The newest version that Heddle is tested with. */
    private final String newest;

    Library(String title, String folder, String versionPrefix, String supported, String newest) {
        this.newest = newest;
        this.title = title;
        this.folder = folder;
        this.versionPrefix = versionPrefix;
        this.supported = supported;
    }

    /**
     * Returns the library of a class path, or null if there is none. If the class path has both libraries, returns the
     * library that Heddle's API on the class path links to.
     *
     * @throws LoadingException if the version is not supported, or the choice is unclear
     */
    static Library on(ClassPath classPath) {
        List<Library> found = Stream.of(values()).filter(library -> library.entry(classPath) != null).toList();
        if (found.size() > 1) {
            found = found.stream().filter(library -> library.isLinkedBy(classPath.read(API))).toList();
            if (found.isEmpty()) {
                throw new LoadingException("the class path has both Akka (" + AKKA.entry(classPath).path()
                        + ") and Pekko (" + PEKKO.entry(classPath).path()
                        + "); remove the one that the actors under test do not use");
            }
        }
        if (found.isEmpty()) {
            return null;
        }
        found.get(0).requireSupported(classPath);
        return found.get(0);
    }

    /** Returns the library in some jars and folders, or null. */
    static Library on(List<Path> entries) {
        try (ClassPath opened = ClassPath.open(entries)) {
            return on(opened);
        }
    }

    private ClassPathEntry entry(ClassPath classPath) {
        return classPath.find(mainClass());
    }

    private boolean isLinkedBy(byte[] api) {
        return api != null && ClassFile.read(api, (folder + "actor/ActorRef")::equals).mentionsMarker();
    }

    /** Returns the version on a class path, or an empty text if it is unknown. */
    private String version(ClassPath classPath) {
        ClassPathEntry entry = entry(classPath);
        String configuration =
                entry.has("version.conf") ? new String(entry.read("version.conf"), StandardCharsets.UTF_8) : "";
        Matcher version = VERSION.matcher(configuration);
        return version.find() ? version.group(1) : "";
    }

    /** Refuses a version outside the supported series, such as Akka 2.5 or 2.7. Accepts any newer Pekko. */
    private void requireSupported(ClassPath classPath) {
        String version = version(classPath);
        if (!version.isEmpty() && !version.startsWith(versionPrefix) && !(this == PEKKO && isNewer(version))) {
            throw new LoadingException(title + " " + version + " in " + entry(classPath).path()
                    + " is not supported: use " + title + " " + supported);
        }
    }

    /** Returns a remark if the version on a class path is newer than those that Heddle is tested with. */
    Optional<String> remark(ClassPath classPath) {
        String version = version(classPath);
        return Optional.of(title + " " + version + " is newer than " + newest + ", the last version that Heddle is"
                + " tested with; all interceptions fit it").filter(remark -> isNewer(version));
    }

    private boolean isNewer(String version) {
        return Arrays.compare(numbers(version), numbers(newest)) > 0;
    }

    private static int[] numbers(String version) {
        return Pattern.compile("[0-9]{1,9}").matcher(version).results().limit(3)
                .mapToInt(number -> Integer.parseInt(number.group())).toArray();
    }

    /** Returns the resource by which the library is recognized. */
    String mainClass() {
        return folder + "actor/ActorSystem.class";
    }

    /** Returns the resource name of the variant of a Heddle class that links to this library. */
    String linked(String resource) {
        return this == PEKKO ? "META-INF/heddle/pekko/" + resource : resource;
    }

    /** Returns the bytes of a Heddle class, in the variant that links to this library if there is one, or null. */
    byte[] bytes(ClassLoader heddle, String resource) {
        byte[] linked = Resources.bytes(heddle, linked(resource));
        return linked == null ? Resources.bytes(heddle, resource) : linked;
    }
}
