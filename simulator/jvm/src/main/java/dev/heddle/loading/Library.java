package dev.heddle.loading;

import dev.heddle.harness.support.text.Excerpt;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An actor library that Heddle supports. Pekko has the same classes as Akka, in different packages. */
enum Library {
    AKKA("Akka", "akka/", "2.6.", "2.6.0 to 2.6.21", "2.6.21"),
    PEKKO("Pekko", "org/apache/pekko/", "1.", "1.0.3 to 1.7.1", "1.7.1");

    private static final int NAMED_LINKS = 3;
    private static final Pattern VERSION = Pattern.compile("(?:akka|pekko)\\.version\\s*=\\s*\"([^\"]+)\"");

    /** The name shown in messages. */
    final String title;
    /** A description of the supported versions. */
    final String supported;

    /** The library's root package, as an internal name. */
    final String directory;
    private final String versionPrefix;
    /** The newest version that Heddle is tested with. */
    private final String newest;

    Library(String title, String directory, String versionPrefix, String supported, String newest) {
        this.newest = newest;
        this.title = title;
        this.directory = directory;
        this.versionPrefix = versionPrefix;
        this.supported = supported;
    }

    /**
     * Returns the actor library on a classpath, or null if there is none. If the classpath has both libraries, returns
     * the one whose Heddle API classes are also present.
     *
     * @throws LoadingException if the version is not supported, or the choice is unclear
     */
    static Library on(ClassPath classPath) {
        List<Library> found = Stream.of(values()).filter(library -> library.entry(classPath) != null).toList();
        if (found.size() > 1) {
            found = found.stream()
                    .filter(library -> classPath.find(library.api("Actors").replace('.', '/') + ".class") != null)
                    .toList();
            if (found.size() != 1) {
                throw new LoadingException("the classpath contains both Akka (" + AKKA.entry(classPath).path()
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

    /** Returns the library in the given jars and directories, or null. */
    static Library on(List<Path> entries) {
        try (ClassPath opened = ClassPath.open(entries)) {
            return on(opened);
        }
    }

    private ClassPathEntry entry(ClassPath classPath) {
        return classPath.find(mainClass());
    }

    /** Returns true if a directory, or the first jar, refers to the library. */
    boolean isUsedBy(ClassPath classPath) {
        return classPath.entries().stream()
                .filter(entry -> entry instanceof ClassPathEntry.Directory || entry == classPath.entries().get(0))
                .anyMatch(entry -> entry.mentions(directory));
    }

    /** Returns the version on a classpath, or an empty string if it is unknown. */
    private String version(ClassPath classPath) {
        ClassPathEntry entry = entry(classPath);
        String configuration =
                entry.has("version.conf") ? new String(entry.read("version.conf"), StandardCharsets.UTF_8) : "";
        Matcher version = VERSION.matcher(configuration);
        return version.find() ? version.group(1) : "";
    }

    /** Rejects a version outside the supported series, such as Akka 2.5 or 2.7. Accepts any newer Pekko. */
    private void requireSupported(ClassPath classPath) {
        String version = version(classPath);
        if (!version.isEmpty() && !version.startsWith(versionPrefix) && !(this == PEKKO && isNewer(version))) {
            throw new LoadingException(title + " " + version + " in " + entry(classPath).path()
                    + " is not supported: use " + title + " " + supported);
        }
    }

    /**
     * Checks that Heddle's adapter links against a version that is newer than those that Heddle is tested with.
     *
     * @param aspects the dotted names of the aspects, through which most of the adapter is reached
     * @param classFiles returns the bytes of a class by its internal name, or null
     * @throws LoadingException if the library lacks a class, a method or a field that the adapter uses
     */
    void requireLinks(ClassPath classPath, List<String> aspects, Function<String, byte[]> classFiles) {
        String version = version(classPath);
        if (!isNewer(version)) {
            return;
        }
        Set<String> packages = classPath.classNames().map(name -> packageOf(name.replace('.', '/')))
                .filter(name -> name.startsWith(directory)).collect(Collectors.toSet());
        List<String> roots = Stream.concat(aspects.stream(), Stream.of(adapter("ActorPlugin"), api("Actors")))
                .map(name -> name.replace('.', '/')).toList();
        List<String> missing = new AdapterLinks(classFiles, name -> name.matches("dev/heddle/(api/)?" + id() + "/.*"),
                name -> packages.contains(packageOf(name))).missingFrom(roots);
        if (!missing.isEmpty()) {
            throw new LoadingException(title + " " + version + " is not supported, because Heddle needs "
                    + Excerpt.ofList(missing, NAMED_LINKS) + "; use " + title + " " + supported);
        }
    }

    private static String packageOf(String internalName) {
        return internalName.substring(0, internalName.lastIndexOf('/') + 1);
    }

    /** Returns a warning if the version on a classpath is newer than those that Heddle is tested with. */
    Optional<String> remark(ClassPath classPath) {
        String version = version(classPath);
        return Optional.of(title + " " + version + " is newer than " + newest + ", the latest version that Heddle is"
                + " tested with; the link check found no missing method")
                .filter(remark -> isNewer(version));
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
        return directory + "actor/ActorSystem.class";
    }

    /** Returns the library's identifier in the names of Heddle's packages and resources. */
    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the full name of a class in the root package of Heddle's adapter for this library. */
    String adapter(String simpleName) {
        return "dev.heddle." + id() + "." + simpleName;
    }

    /** Returns the full name of a class in Heddle's API for this library. */
    String api(String simpleName) {
        return "dev.heddle.api." + id() + "." + simpleName;
    }
}
