package dev.heddle.lockstep;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The contents of a data directory, in memory. Images share the byte arrays of identical files.
 *
 * @param entries the bytes of each file, or {@link #DIRECTORY}, by relative path; a directory precedes its entries
 */
public record DataImage(SortedMap<Path, byte[]> entries) {
    public static final DataImage EMPTY = new DataImage(Collections.emptySortedMap());
    static final byte[] DIRECTORY = {};

    /** Returns an image in which one file has different contents. */
    public DataImage with(String file, String text) {
        SortedMap<Path, byte[]> changed = new TreeMap<>(entries);
        changed.put(Path.of(file), text.getBytes(StandardCharsets.UTF_8));
        return new DataImage(changed);
    }

    /** Returns the immediate entries of a directory, by name. The empty path stands for the data directory. */
    SortedMap<Path, byte[]> entriesOf(Path directory) {
        String prefix = directory.toString().isEmpty() ? "" : directory + "/";
        SortedMap<Path, byte[]> children = new TreeMap<>();
        entries.forEach((entry, contents) -> {
            String text = entry.toString();
            if (text.startsWith(prefix) && text.indexOf('/', prefix.length()) < 0) {
                children.put(entry.getFileName(), contents);
            }
        });
        return children;
    }
}
