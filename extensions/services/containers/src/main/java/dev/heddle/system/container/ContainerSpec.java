package dev.heddle.system.container;

import java.util.List;
import java.util.SortedMap;

/**
 * The arguments of {@code docker run}, other than the image.
 *
 * @param ports the host port for each published container port
 * @param files the contents of the files that are copied or mounted, by their paths in the container; the path of an
 *     empty directory ends with a slash
 */
public record ContainerSpec(SortedMap<String, String> environment, List<String> command,
        SortedMap<Integer, Integer> ports, SortedMap<String, byte[]> files) {}
