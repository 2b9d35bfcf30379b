package dev.heddle.loading;

import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The aspects to weave with, which the parent loader provides.
 *
 * @param names the aspects' class names
 * @param locations the jars or directories that hold the aspects
 */
record Aspects(List<String> names, List<Path> locations, JoinPoints joinPoints) {

    /** The resource that lists an extension's aspects. */
    private static final String OF_EXTENSION = "META-INF/heddle/extension.xml";
    private static final Pattern ASPECT = Pattern.compile("<aspect name=\"([^\"]+)\"");

    /**
     * Finds the common aspects, those for an actor library, and those of extensions.
     *
     * @param library null for none
     * @throws LoadingException if any are missing from the parent loader
     */
    static Aspects of(Library library, ClassLoader parent) {
        List<String> names = new ArrayList<>();
        List<Path> locations = new ArrayList<>();
        List<String> ids = library == null ? List.of("aspects") : List.of("aspects", library.id());
        for (String id : ids) {
            String resource = "META-INF/heddle/" + id + ".xml";
            byte[] list = Resources.bytes(parent, resource);
            if (list == null) {
                throw new LoadingException("cannot find Heddle's resource " + resource + "; add the dependency"
                        + " dev.heddle:heddle-" + id);
            }
            names.addAll(namesIn(list));
            locations.add(Resources.location(parent, resource));
        }
        // The order of a classpath must not change the order of advice.
        SortedSet<String> ofExtensions = new TreeSet<>();
        for (URL list : parent.resources(OF_EXTENSION).toList()) {
            ofExtensions.addAll(namesIn(Resources.bytes(list)));
            locations.add(Resources.location(list, OF_EXTENSION));
        }
        names.addAll(ofExtensions);
        return new Aspects(names, locations, new JoinPoints(
                names.stream().map(name -> Resources.bytes(parent, TargetClassLoader.resourceOf(name))).toList()));
    }

    private static List<String> namesIn(byte[] list) {
        return ASPECT.matcher(new String(list, StandardCharsets.UTF_8)).results().map(one -> one.group(1)).toList();
    }
}
