package dev.heddle.loading;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The aspects to weave with. They belong to the adapter, which the parent loader provides.
 *
 * @param names the aspects' class names
 * @param location the jar or folder that holds the aspects
 */
record Aspects(List<String> names, Path location, JoinPoints joinPoints) {

    private static final String LIST = "META-INF/heddle/aspects.xml";
    private static final Pattern ASPECT = Pattern.compile("<aspect name=\"([^\"]+)\"");

    /**
     * Finds the aspects for a library.
     *
     * @throws LoadingException if the parent loader has no adapter
     */
    static Aspects of(Library library, ClassLoader parent) {
        byte[] list = Resources.bytes(parent, LIST);
        if (list == null) {
            throw new LoadingException(
                    "Heddle's jar is incomplete: " + LIST + " is missing; build or download it again");
        }
        List<String> names = ASPECT.matcher(new String(list, StandardCharsets.UTF_8)).results()
                .map(match -> match.group(1))
                .toList();
        Path linked = Resources.location(parent, library.linked(TargetClassLoader.resourceOf(names.get(0))));
        List<byte[]> classes = names.stream().map(name -> library.bytes(parent, TargetClassLoader.resourceOf(name)))
                .toList();
        return new Aspects(names, linked == null ? Resources.location(parent, LIST) : linked, new JoinPoints(classes));
    }
}
